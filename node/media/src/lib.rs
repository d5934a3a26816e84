//! Reads and writes Matroska, and writes MP4.
