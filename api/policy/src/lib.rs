//! The IAM policy language. Each service adds its own limits and errors.
//!
//! - [`PolicyJson`] is JSON with statements.
//! - [`ParsedPolicy`] is a document that follows the grammar, parsed into its elements.
//! - [`PolicyEditor`] adds and removes statements, for `AddPermission` and `RemovePermission`.
//!
//! The crate in `engine` decides what a policy permits.

mod document;
mod editor;
mod grammar;

pub use document::{PolicyJson, one_or_more};
pub use editor::{PermissionGrant, PolicyEditor};
pub use grammar::{
    Effect, ParsedCondition, ParsedPolicy, ParsedPrincipal, ParsedStatement, PolicyElement,
    Quantifier,
};
