//! Flink applications on a node.
