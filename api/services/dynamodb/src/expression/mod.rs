//! The language of expressions: conditions and filters, updates and projections. Pure, and bounded
//! in size and depth.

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
