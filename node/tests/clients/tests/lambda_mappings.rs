//! The operations that manage event source mappings.

use crate::tools::{pass_enforcing, venv};

#[test]
fn boto3() {
    pass_enforcing(&["--quota-event-source-mappings=4"], [venv::script("lambda_/mappings.py")]);
}
