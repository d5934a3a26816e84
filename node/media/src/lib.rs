//! Reads and writes Matroska, and writes MP4.

pub mod ebml;
pub mod matroska;
pub mod write;
