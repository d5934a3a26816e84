//! The parts that several services use. This crate depends on no service.

pub mod code;
pub mod items;
mod items_handler;
pub mod logs;
pub mod records;

pub use items_handler::ItemsHandler;
