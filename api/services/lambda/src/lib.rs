//! Operations, checks and errors of AWS Lambda.

pub mod runner;
