//! The parts that several services use. This crate depends on no service.

pub mod code;
pub mod items;
pub mod logs;
pub mod records;
