//! The same for platform applications and their endpoints.

use api::error::ApiError;
use api::sns::platform::{self, ApplicationRef, DeviceAttributes, EndpointRef};
use api::sns::topic_attributes::Map;
use api::sns::{Done, Operation, errors};

use super::{Answer, MESSAGE_ID, Server};

impl Server {
    pub(super) fn platform(&mut self, operation: Operation) -> Answer {
        use Operation::*;
        match operation {
            CreatePlatformApplication => {
                let input: platform::create_platform_application::Input = self.decode()?;
                application(&input.application)?;
                let platform_application_arn = input.application;
                self.reply(&platform::create_platform_application::Output {
                    platform_application_arn,
                })
            }
            CreatePlatformEndpoint => {
                let input: platform::create_platform_endpoint::Input = self.decode()?;
                application(&input.application)?;
                let endpoint_arn = EndpointRef::new(input.application, MESSAGE_ID);
                if input.attributes.token == "known" {
                    return Err(errors::endpoint_exists(&endpoint_arn));
                }
                self.reply(&platform::create_platform_endpoint::Output { endpoint_arn })
            }
            DeleteEndpoint => {
                self.decode::<platform::delete_endpoint::Input>()?;
                self.reply(&Done {})
            }
            DeletePlatformApplication => {
                self.decode::<platform::delete_platform_application::Input>()?;
                self.reply(&Done {})
            }
            GetEndpointAttributes => {
                let input: platform::get_endpoint_attributes::Input = self.decode()?;
                let attributes = endpoint(&input.endpoint)?;
                self.reply(&platform::get_endpoint_attributes::Output::new(&attributes))
            }
            GetPlatformApplicationAttributes => {
                let input: platform::get_platform_application_attributes::Input = self.decode()?;
                let attributes = application(&input.application)?;
                let shown = platform::get_platform_application_attributes::Output::new(&attributes);
                self.reply(&shown)
            }
            ListEndpointsByPlatformApplication => self.list_endpoints(),
            ListPlatformApplications => self.list_applications(),
            SetEndpointAttributes => {
                let input: platform::set_endpoint_attributes::Input = self.decode()?;
                let after = endpoint(&input.endpoint)?.changed(input.change);
                self.decoded.push(format!("after {after:?}"));
                self.reply(&Done {})
            }
            SetPlatformApplicationAttributes => {
                let input: platform::set_platform_application_attributes::Input = self.decode()?;
                let current = application(&input.application)?;
                let after = input.change()?.apply_to(&current);
                self.decoded.push(format!("after {after:?}"));
                self.reply(&Done {})
            }
            _ => self.sms(operation),
        }
    }

    fn list_applications(&mut self) -> Answer {
        let input: platform::list_platform_applications::Input = self.decode()?;
        let names = ["APNS/shop", "GCM/shop"].into_iter();
        let listed = names.filter_map(|name| {
            let arn = format!("arn:aws:sns:us-east-1:000000000000:app/{name}");
            let application = ApplicationRef::read(&arn)?;
            let attributes = self::application(&application).ok()?;
            Some((application, attributes))
        });
        let listed = listed.filter(|(application, _)| Some(application) > input.page.after());
        self.reply(&platform::list_platform_applications::Output::new(&input.page, listed))
    }

    fn list_endpoints(&mut self) -> Answer {
        let input: platform::list_endpoints_by_platform_application::Input = self.decode()?;
        application(&input.application)?;
        let after = input.page.after().map_or(0, |last| last + 1);
        let listed = (after..101).map(|number| {
            let endpoint = EndpointRef::new(input.application.clone(), MESSAGE_ID);
            (number, endpoint, device(&format!("token-{number}")))
        });
        let page = &input.page;
        self.reply(&platform::list_endpoints_by_platform_application::Output::new(page, listed))
    }
}

/// The attributes of an application, which its name decides.
fn application(application: &ApplicationRef) -> Result<Map, ApiError> {
    match application.name.as_str() {
        "missing" => return Err(errors::application_does_not_exist()),
        "exists" => return Err(errors::application_exists()),
        _ => {}
    }
    let attributes = [("Enabled", "true"), ("PlatformCredential", "secret")];
    let own = |(name, value): (&str, &str)| (name.to_owned(), value.to_owned());
    Ok(attributes.map(own).into())
}

fn endpoint(endpoint: &EndpointRef) -> Result<DeviceAttributes, ApiError> {
    match endpoint.application.name.as_str() {
        "missing" => Err(errors::endpoint_does_not_exist()),
        _ => Ok(device("token")),
    }
}

fn device(token: &str) -> DeviceAttributes {
    DeviceAttributes {
        token: token.to_owned(),
        user_data: String::new(),
        enabled: true,
        baidu: Default::default(),
    }
}
