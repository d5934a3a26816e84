//! `millrace bench` signs requests as botocore does.

use harness::{millrace_command, run};

use crate::tools::venv;

#[test]
fn botocore_computes_the_same_signatures() {
    let mut script = venv::script("cli/bench_signatures.py");
    run(script.arg(millrace_command().get_program())).unwrap();
}
