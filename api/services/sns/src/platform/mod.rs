//! Mobile push: platform applications, which stand for an app at a push service, and their
//! endpoints, which are the devices that have the app.

mod application_attributes;
mod application_ref;
mod credentials;
mod device_attributes;
mod endpoint_ref;
mod platforms;
mod wire;

pub mod create_platform_application;
pub mod create_platform_endpoint;
pub mod delete_endpoint;
pub mod delete_platform_application;
pub mod get_endpoint_attributes;
pub mod get_platform_application_attributes;
pub mod list_endpoints_by_platform_application;
pub mod list_platform_applications;
pub mod set_endpoint_attributes;
pub mod set_platform_application_attributes;

pub use application_attributes::{ApplicationAttributes, ApplicationSettings};
pub use application_ref::{ApplicationName, ApplicationRef};
pub use credentials::Credentials;
pub use device_attributes::{DeviceAttributes, DeviceChange};
pub use endpoint_ref::EndpointRef;
pub use platforms::Platform;
