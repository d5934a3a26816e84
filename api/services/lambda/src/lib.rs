//! Operations, checks and errors of AWS Lambda.
