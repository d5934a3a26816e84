//! The launch templates of Amazon EC2, which an Auto Scaling group names. Nothing else is served.
//!
//! A template's data describes a machine, and Millrace starts none. So the data has no types here:
//! it is stored as the form gave it, and `xml` shows it under the names of replies.

use api_wire::protocol::{self, Codec, ServiceSpec};

pub mod errors;
mod page;
mod parameters;
mod template;
mod xml;

pub use page::Ec2Page;
pub use parameters::Ec2Parameters;
pub use template::{LaunchTemplate, TemplateVersion};
pub use xml::DONE;

/// How the protocols serve this service.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "Amazon EC2",
    signing_name: "ec2",
    version: "2016-11-15",
    protocols: &[Codec::Ec2Query],
    xml_namespace: "http://ec2.amazonaws.com/doc/2016-11-15/",
    denied: Some(&errors::UNAUTHORIZED),
    ..ServiceSpec::UNKNOWN
};

protocol::operations! {
    CreateLaunchTemplate { on_resource: false, has_result: true, members: &[] }
    CreateLaunchTemplateVersion { on_resource: false, has_result: true, members: &[] }
    CreateTags { on_resource: false, has_result: true, members: &[] }
    DeleteLaunchTemplate { on_resource: false, has_result: true, members: &[] }
    DeleteLaunchTemplateVersions { on_resource: false, has_result: true, members: &[] }
    DeleteTags { on_resource: false, has_result: true, members: &[] }
    DescribeLaunchTemplates { on_resource: false, has_result: true, members: &[] }
    DescribeLaunchTemplateVersions { on_resource: false, has_result: true, members: &[] }
    DescribeTags { on_resource: false, has_result: true, members: &[] }
    ModifyLaunchTemplate { on_resource: false, has_result: true, members: &[] }
}
