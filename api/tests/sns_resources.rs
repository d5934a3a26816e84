//! The resource that each operation's input names, which is what policies are asked about: the same
//! for SNS. One form has the members of all operations.

use api::protocol::Input;
use api::services::{self, Call, recognise};
use api::sns::{self, Operation};
use bytes::Bytes;

const TOPIC: &str = "arn:aws:sns:eu-west-1:111122223333:news";
/// The caller's own.
const MINE: &str = "arn:aws:sns:eu-west-1:000000000000:news";
const MY_APPLICATION: &str = "arn:aws:sns:eu-west-1:000000000000:app/APNS/shop";
const APPLICATION: &str = "arn:aws:sns:eu-west-1:111122223333:app/GCM/shop";
const ENDPOINT: &str =
    "arn:aws:sns:eu-west-1:111122223333:endpoint/GCM/shop/0123abcd-0000-4000-8000-000000000001";

fn form(operation: Operation) -> String {
    let id = "0123abcd-0000-4000-8000-000000000001";
    let entry = "PublishBatchRequestEntries.member.1";
    let name = operation.spec().name;
    let members = [
        format!("Action={name}&TopicArn={TOPIC}&ResourceArn={TOPIC}&SubscriptionArn={TOPIC}:{id}"),
        "Name=news&Message=m&Token=ab&Label=l&Protocol=email&Endpoint=a@example.com".to_owned(),
        "AWSAccountId.member.1=111122223333&ActionName.member.1=Publish".to_owned(),
        "AttributeName=DeliveryPolicy&AttributeValue={}&DataProtectionPolicy=".to_owned(),
        "Tags.member.1.Key=a&Tags.member.1.Value=b&TagKeys.member.1=a".to_owned(),
        format!("{entry}.Id=1&{entry}.Message=m"),
    ];
    members.join("&")
}

/// The members of operations on devices, some of which topics do not take.
fn device_form(operation: Operation) -> String {
    let key = include_str!("../services/sns/src/platform/credentials/examples/key.pem")
        .replace('+', "%2B");
    let attributes: &[(&str, &str)] = match operation {
        Operation::CreatePlatformApplication => &[
            ("PlatformCredential", &key),
            ("PlatformPrincipal", "KEY4567890"),
            ("ApplePlatformTeamID", "TEAM456789"),
            ("ApplePlatformBundleID", "com.example.shop"),
        ],
        _ => &[("Enabled", "true")],
    };
    let mut form = format!(
        "Action={}&PlatformApplicationArn={APPLICATION}&EndpointArn={ENDPOINT}&Name=shop\
         &Platform=APNS&Token=a&phoneNumber=%2B15551234567&PhoneNumber=%2B15551234567\
         &OneTimePassword=12345&attributes.entry.1.key=DefaultSenderID&attributes.entry.1.value=a",
        operation.spec().name
    );
    for (number, (name, value)) in (1..).zip(attributes) {
        let entry = format!("Attributes.entry.{number}");
        form += &format!("&{entry}.key={name}&{entry}.value={value}");
    }
    form
}

fn named(call: &Call, operation: Operation) -> Option<String> {
    use Operation::*;
    match operation {
        AddPermission => of::<sns::add_permission::Input>(call),
        ConfirmSubscription => of::<sns::confirm_subscription::Input>(call),
        CreateTopic => of::<sns::create_topic::Input>(call),
        DeleteTopic => of::<sns::delete_topic::Input>(call),
        GetDataProtectionPolicy => of::<sns::get_data_protection_policy::Input>(call),
        GetSubscriptionAttributes => of::<sns::get_subscription_attributes::Input>(call),
        GetTopicAttributes => of::<sns::get_topic_attributes::Input>(call),
        ListSubscriptions => of::<sns::list_subscriptions::Input>(call),
        ListSubscriptionsByTopic => of::<sns::list_subscriptions_by_topic::Input>(call),
        ListTagsForResource => of::<sns::list_tags_for_resource::Input>(call),
        ListTopics => of::<sns::list_topics::Input>(call),
        Publish => of::<sns::publish::Input>(call),
        PublishBatch => of::<sns::publish_batch::Input>(call),
        PutDataProtectionPolicy => of::<sns::put_data_protection_policy::Input>(call),
        RemovePermission => of::<sns::remove_permission::Input>(call),
        SetSubscriptionAttributes => of::<sns::set_subscription_attributes::Input>(call),
        SetTopicAttributes => of::<sns::set_topic_attributes::Input>(call),
        Subscribe => of::<sns::subscribe::Input>(call),
        TagResource => of::<sns::tag_resource::Input>(call),
        Unsubscribe => of::<sns::unsubscribe::Input>(call),
        UntagResource => of::<sns::untag_resource::Input>(call),
        _ => named_by_device(call, operation),
    }
}

fn named_by_device(call: &Call, operation: Operation) -> Option<String> {
    use Operation::*;
    use sns::{platform, sms};
    match operation {
        CheckIfPhoneNumberIsOptedOut => of::<sms::check_if_phone_number_is_opted_out::Input>(call),
        CreatePlatformApplication => of::<platform::create_platform_application::Input>(call),
        CreatePlatformEndpoint => of::<platform::create_platform_endpoint::Input>(call),
        CreateSMSSandboxPhoneNumber => of::<sms::create_sms_sandbox_phone_number::Input>(call),
        DeleteEndpoint => of::<platform::delete_endpoint::Input>(call),
        DeletePlatformApplication => of::<platform::delete_platform_application::Input>(call),
        DeleteSMSSandboxPhoneNumber => of::<sms::delete_sms_sandbox_phone_number::Input>(call),
        GetEndpointAttributes => of::<platform::get_endpoint_attributes::Input>(call),
        GetPlatformApplicationAttributes => {
            of::<platform::get_platform_application_attributes::Input>(call)
        }
        GetSMSAttributes => of::<sms::get_sms_attributes::Input>(call),
        GetSMSSandboxAccountStatus => of::<sms::get_sms_sandbox_account_status::Input>(call),
        ListEndpointsByPlatformApplication => {
            of::<platform::list_endpoints_by_platform_application::Input>(call)
        }
        ListOriginationNumbers => of::<sms::list_origination_numbers::Input>(call),
        ListPhoneNumbersOptedOut => of::<sms::list_phone_numbers_opted_out::Input>(call),
        ListPlatformApplications => of::<platform::list_platform_applications::Input>(call),
        ListSMSSandboxPhoneNumbers => of::<sms::list_sms_sandbox_phone_numbers::Input>(call),
        OptInPhoneNumber => of::<sms::opt_in_phone_number::Input>(call),
        SetEndpointAttributes => of::<platform::set_endpoint_attributes::Input>(call),
        SetPlatformApplicationAttributes => {
            of::<platform::set_platform_application_attributes::Input>(call)
        }
        SetSMSAttributes => of::<sms::set_sms_attributes::Input>(call),
        VerifySMSSandboxPhoneNumber => of::<sms::verify_sms_sandbox_phone_number::Input>(call),
        other => panic!("no input of {other:?} is known"),
    }
}

fn of<I: Input>(call: &Call) -> Option<String> {
    let input: I = call.decode().unwrap();
    input.resource(&call.caller).map(|arn| arn.to_string())
}

/// The resource that the form names for an operation, and whether the form is that of devices.
fn expected(operation: Operation) -> (Option<&'static str>, bool) {
    use Operation::*;
    match operation {
        CreateTopic => (Some(MINE), false),
        ListSubscriptions | ListTopics => (None, false),
        CreatePlatformApplication => (Some(MY_APPLICATION), true),
        CreatePlatformEndpoint
        | DeletePlatformApplication
        | GetPlatformApplicationAttributes
        | ListEndpointsByPlatformApplication
        | SetPlatformApplicationAttributes => (Some(APPLICATION), true),
        DeleteEndpoint | GetEndpointAttributes | SetEndpointAttributes => (Some(ENDPOINT), true),
        CheckIfPhoneNumberIsOptedOut
        | CreateSMSSandboxPhoneNumber
        | DeleteSMSSandboxPhoneNumber
        | GetSMSAttributes
        | GetSMSSandboxAccountStatus
        | ListOriginationNumbers
        | ListPhoneNumbersOptedOut
        | ListPlatformApplications
        | ListSMSSandboxPhoneNumbers
        | OptInPhoneNumber
        | SetSMSAttributes
        | VerifySMSSandboxPhoneNumber => (None, true),
        _ => (Some(TOPIC), false),
    }
}

#[test]
fn each_input_names_its_resource() {
    for operation in Operation::ALL {
        let credential = "Credential=test/20260101/eu-west-1/sns/aws4_request";
        let request = http::Request::post("/")
            .header("content-type", "application/x-www-form-urlencoded")
            .header("authorization", format!("AWS4-HMAC-SHA256 {credential}"));
        let (head, ()) = request.body(()).unwrap().into_parts();
        let (resource, of_device) = expected(*operation);
        let form = if of_device { device_form } else { form };
        let body = Bytes::from(form(*operation));
        let call = recognise(&head, &body).unwrap().authenticate().unwrap();
        assert_eq!(call.operation, services::Operation::Sns(*operation));
        assert_eq!(named(&call, *operation).as_deref(), resource, "{operation:?}");
    }
}
