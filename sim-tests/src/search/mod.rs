//! Searches over many runs. [`pool`] executes them in parallel. [`explore`] looks for failing
//! seeds, [`shrink`] minimizes a failing scenario, and [`trust`] measures how soon seeds find a
//! planted bug.

pub mod explore;
pub mod pool;
pub mod shrink;
pub mod trust;
