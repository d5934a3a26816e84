//! One module per operation, grouped into files by subject. Each has an `Input` and an `Output`.
//! `Wire` is the request before it is checked.

mod batches;
mod items;
mod queries;
mod table_settings;
mod tables;
mod tags;
mod transactions;
pub mod update_table;

pub use batches::*;
pub use items::*;
pub use queries::*;
pub use table_settings::*;
pub use tables::*;
pub use tags::*;
pub use transactions::*;
