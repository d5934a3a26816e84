//! Mobile push. A platform application represents an app at a push service. Its endpoints are the
//! devices that have the app.

mod application_attributes;
mod application_ref;
mod credentials;
mod device_attributes;
mod endpoint_ref;
mod events;
mod ops;
mod platforms;

pub use application_attributes::{ApplicationAttributes, ApplicationSettings};
pub use application_ref::{ApplicationName, ApplicationRef};
pub use credentials::PushCredentials;
pub use device_attributes::{DeviceAttributes, DeviceChange};
pub use endpoint_ref::EndpointRef;
pub use events::{EndpointEventType, FailedPush, PushFailure};
pub use ops::*;
pub use platforms::PushPlatform;
