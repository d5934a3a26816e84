//! Runs Lambda functions as processes.
