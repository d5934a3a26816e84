//! AWS Lambda on a node.
