//! Operations, checks and errors of Kinesis Video Streams.
