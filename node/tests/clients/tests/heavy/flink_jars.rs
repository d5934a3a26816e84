//! A jar with Apache's connector and AWS's runtime library, on Flink 1.20.

use harness::TestLoad;

use crate::tools::flink;
use crate::tools::seaweed::Seaweed;

#[test]
fn a_jar_for_aws_stops_and_resumes() {
    flink::install("FLINK-1_20");
    let mut script = crate::lambda::script("analytics/flink_jars.py");
    script.arg("--long").arg(flink::apache_connector());
    TestLoad::Heavy.reserve();
    crate::flink_jars::pass_with_tls(script, &Seaweed::start().flags());
}
