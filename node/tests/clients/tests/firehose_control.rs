//! The operations that manage delivery streams and Glue's tables, and `millrace firehose`.

use crate::tools::{pass_enforcing, venv};

#[test]
fn boto3_and_the_command() {
    let mut script = venv::script("firehose/control.py");
    script.env("MILLRACE_BINARY", env!("CARGO_BIN_EXE_millrace"));
    let flags = [
        "--quota-delivery-streams=3",
        "--quota-glue-objects=3",
        // No function is called.
        "--lambda-endpoint=known=http://127.0.0.1:1",
    ];
    pass_enforcing(&flags, [script]);
}
