//! A jar with Apache's connector and AWS's runtime library, on Flink 1.20.

use crate::tools::flink;

#[test]
fn a_jar_for_aws_stops_and_resumes() {
    flink::install("FLINK-1_20");
    let mut script = crate::lambda::script("flink_jars.py");
    script.arg("--long").arg(flink::apache_connector());
    crate::flink_jars::pass_with_tls(script);
}
