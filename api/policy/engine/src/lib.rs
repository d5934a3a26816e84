//! Decides what IAM policies permit. The README beside this crate lists the rules.
//!
//! A [`CompiledPolicy`] is compiled once. [`evaluate`] then allocates only for conditions and
//! variables. [`explain`] runs the same code, and also reports the statements that decided.

mod condition;
mod context;
mod decision;
mod identity;
mod pattern;
mod policy;
mod principal;
mod statement;
#[cfg(test)]
mod tests;
mod validation;

pub use context::ConditionKeys;
pub use decision::{
    AccessDecision, AccessRequest, DecisionExplanation, MatchedStatement, PolicySource, evaluate,
    explain,
};
pub use identity::CallerIdentity;
pub use policy::{CompiledPolicy, DocumentPosition, StatementLocation};
pub use principal::Principal;
pub use validation::{MalformedPolicy, PolicyKind};
