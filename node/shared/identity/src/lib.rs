//! Users, roles and their credentials, for IAM and for the services that act in a role.
//!
//! Each [`Entity`] is a record in the catalog, so every node reads it locally through a
//! [`Directory`]. Other services need only the items at this crate's root. The modules are public
//! for IAM's handlers, which edit the records.

use api_wire::error::ApiError;

pub mod change;
pub mod credentials;
pub mod directory;
pub mod entity;
mod service_roles;

pub use credentials::{Issued, issue, prepare_sessions, signing_key};
pub use directory::Directory;
pub use entity::{Entity, Kind};
pub use service_roles::{ServiceSession, pass_role, service_session};

type Result<T = ()> = std::result::Result<T, ApiError>;
