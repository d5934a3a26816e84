//! The operations that create and configure applications.

pub(crate) mod applications;
mod settings;
pub(crate) mod tags;
