//! Kinesis Video Streams on a node.
