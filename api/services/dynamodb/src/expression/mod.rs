//! The expression language: conditions, filters, updates and projections. The code is pure, and
//! expressions are bounded in size and depth.

pub(crate) mod condition;
pub(crate) mod legacy;
mod parser;
pub(crate) mod path;
pub(crate) mod placeholders;
pub(crate) mod projection;
#[cfg(test)]
mod tests;
mod token;
pub(crate) mod update;
