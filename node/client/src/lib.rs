//! A small AWS client, for the command line, SQL and the runners. Start at [`ApiTarget`].
//!
//! The crate also has what those programs share as processes: exit codes, safe terminal output,
//! signals, child processes and a CA. It has no commands.

pub mod api;
pub mod ca;
mod connection;
pub mod exit;
pub mod process_group;
pub mod progress;
mod signals;
pub mod terminal;
mod time;

pub use connection::{
    ApiConnection, ApiTarget, ServiceError, elements, exit_of, flatten, has_code, is_not_found,
    report, sibling_arn, text, with_timeout,
};
pub use signals::stop_on_signal;
pub use time::parse_time;
