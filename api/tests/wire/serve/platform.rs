//! The same for platform applications and their endpoints.

use api::error::ApiError;
use api::sns::page::AccountListing;
use api::sns::platform::{
    ApplicationRef, DeviceAttributes, EndpointRef, NewPlatformApplication, NewPlatformEndpoint,
    OnPlatformApplication, OnPlatformEndpoint, PlatformApplicationUpdate, PlatformEndpointListing,
    PlatformEndpointUpdate,
};
use api::sns::topic_attributes::Map;
use api::sns::{
    CreatePlatformApplicationOutput, CreatePlatformEndpointOutput, DeleteEndpointInput,
    DeletePlatformApplicationInput, EmptyOutput, GetEndpointAttributesInput,
    GetEndpointAttributesOutput, GetPlatformApplicationAttributesInput,
    GetPlatformApplicationAttributesOutput, ListEndpointsByPlatformApplicationOutput,
    ListPlatformApplicationsInput, ListPlatformApplicationsOutput, Operation, errors,
};

use super::{Answer, MESSAGE_ID, Server};

impl Server {
    pub(super) fn platform(&mut self, operation: Operation) -> Answer {
        use Operation::*;
        match operation {
            CreatePlatformApplication => {
                let input: NewPlatformApplication = self.decode()?;
                application(&input.application)?;
                let platform_application_arn = Some(input.application.to_string());
                self.reply(&CreatePlatformApplicationOutput { platform_application_arn })
            }
            CreatePlatformEndpoint => {
                let input: NewPlatformEndpoint = self.decode()?;
                application(&input.application)?;
                let endpoint_arn = EndpointRef::new(input.application, MESSAGE_ID);
                if input.attributes.token == "known" {
                    return Err(errors::endpoint_exists(&endpoint_arn));
                }
                self.reply(&CreatePlatformEndpointOutput {
                    endpoint_arn: Some(endpoint_arn.to_string()),
                })
            }
            DeleteEndpoint => {
                decode!(self, input: OnPlatformEndpoint<DeleteEndpointInput> => {
                    endpoint: input.endpoint,
                });
                self.reply(&EmptyOutput {})
            }
            DeletePlatformApplication => {
                decode!(self, input: OnPlatformApplication<DeletePlatformApplicationInput> => {
                    application: input.application,
                });
                self.reply(&EmptyOutput {})
            }
            GetEndpointAttributes => {
                decode!(self, input: OnPlatformEndpoint<GetEndpointAttributesInput> => {
                    endpoint: input.endpoint,
                });
                let attributes = endpoint(&input.endpoint)?;
                self.reply(&GetEndpointAttributesOutput::new(&attributes))
            }
            GetPlatformApplicationAttributes => {
                decode!(self, input: OnPlatformApplication<GetPlatformApplicationAttributesInput> => {
                    application: input.application,
                });
                let attributes = application(&input.application)?;
                let shown = GetPlatformApplicationAttributesOutput::new(&attributes);
                self.reply(&shown)
            }
            ListEndpointsByPlatformApplication => self.list_endpoints(),
            ListPlatformApplications => self.list_applications(),
            SetEndpointAttributes => {
                let input: PlatformEndpointUpdate = self.decode()?;
                let after = endpoint(&input.endpoint)?.changed(input.change);
                self.decoded.push(format!("after {after:?}"));
                self.reply(&EmptyOutput {})
            }
            SetPlatformApplicationAttributes => {
                let input: PlatformApplicationUpdate = self.decode()?;
                let current = application(&input.application)?;
                let after = input.change()?.apply_to(&current);
                self.decoded.push(format!("after {after:?}"));
                self.reply(&EmptyOutput {})
            }
            _ => self.sms(operation),
        }
    }

    fn list_applications(&mut self) -> Answer {
        let input: AccountListing<ListPlatformApplicationsInput> = self.decode()?;
        let names = ["APNS/shop", "GCM/shop"].into_iter();
        let listed = names.filter_map(|name| {
            let arn = format!("arn:aws:sns:us-east-1:000000000000:app/{name}");
            let application = ApplicationRef::read(&arn)?;
            let attributes = self::application(&application).ok()?;
            Some((application, attributes))
        });
        let listed = listed.filter(|(application, _)| Some(application) > input.page.after());
        self.reply(&ListPlatformApplicationsOutput::new(&input.page, listed))
    }

    fn list_endpoints(&mut self) -> Answer {
        let input: PlatformEndpointListing = self.decode()?;
        application(&input.application)?;
        let after = input.page.after().map_or(0, |last| last + 1);
        let listed = (after..101).map(|number| {
            let endpoint = EndpointRef::new(input.application.clone(), MESSAGE_ID);
            (number, endpoint, device(&format!("token-{number}")))
        });
        let page = &input.page;
        self.reply(&ListEndpointsByPlatformApplicationOutput::new(page, listed))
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
