//! Users, roles and their credentials, for IAM and for the services that act in a role.
//!
//! Each [`IamEntity`] is a record in the catalog, so every node reads it locally through a
//! [`AccountDirectory`]. Other services need only the items at this crate's root. The modules are public
//! for IAM's handlers, which edit the records.

use api_wire::error::ApiError;

pub mod change;
pub mod credentials;
pub mod directory;
pub mod entity;
mod service_roles;

pub use credentials::{IssuedCredentials, issue, prepare_sessions, signing_key};
pub use directory::AccountDirectory;
pub use entity::{EntityKind, IamEntity};
pub use service_roles::{ServiceSession, pass_role, service_session};

type Result<T = ()> = std::result::Result<T, ApiError>;
