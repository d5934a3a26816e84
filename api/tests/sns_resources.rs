//! The resource that each operation's input names, which is what policies are asked about: the same
//! for SNS. One form has the members of all operations.

use api::protocol::OperationInput;
use api::services::{self, AnyCall, recognise};
use api::sns::page::AccountListing;
use api::sns::platform::*;
use api::sns::sms::*;
use api::sns::*;
use bytes::Bytes;

const TOPIC: &str = "arn:aws:sns:eu-west-1:111122223333:news";
/// The caller's own.
const OWN_ARN: &str = "arn:aws:sns:eu-west-1:000000000000:news";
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

fn named(call: &AnyCall, operation: Operation) -> Option<String> {
    use Operation::*;
    match operation {
        AddPermission => of::<TopicGrant>(call),
        ConfirmSubscription => of::<ConfirmationAttempt>(call),
        CreateTopic => of::<NewTopic>(call),
        DeleteTopic => of::<OnTopic<DeleteTopicInput>>(call),
        GetDataProtectionPolicy => of::<OnTopic<GetDataProtectionPolicyInput>>(call),
        GetSubscriptionAttributes => of::<OnSubscription<GetSubscriptionAttributesInput>>(call),
        GetTopicAttributes => of::<OnTopic<GetTopicAttributesInput>>(call),
        ListSubscriptions => of::<AccountListing<ListSubscriptionsInput>>(call),
        ListSubscriptionsByTopic => of::<TopicSubscriptionListing>(call),
        ListTagsForResource => of::<OnTopic<ListTagsForResourceInput>>(call),
        ListTopics => of::<AccountListing<ListTopicsInput>>(call),
        Publish => of::<Publication>(call),
        PublishBatch => of::<BatchPublication>(call),
        PutDataProtectionPolicy => of::<EmptyDataProtectionPolicy>(call),
        RemovePermission => of::<TopicRevocation>(call),
        SetSubscriptionAttributes => of::<SubscriptionUpdate>(call),
        SetTopicAttributes => of::<TopicUpdate>(call),
        Subscribe => of::<NewSubscription>(call),
        TagResource => of::<TopicTagging>(call),
        Unsubscribe => of::<OnSubscription<UnsubscribeInput>>(call),
        UntagResource => of::<TopicUntagging>(call),
        _ => named_by_device(call, operation),
    }
}

fn named_by_device(call: &AnyCall, operation: Operation) -> Option<String> {
    use Operation::*;
    match operation {
        CheckIfPhoneNumberIsOptedOut => {
            of::<OnPhoneNumber<CheckIfPhoneNumberIsOptedOutInput>>(call)
        }
        CreatePlatformApplication => of::<NewPlatformApplication>(call),
        CreatePlatformEndpoint => of::<NewPlatformEndpoint>(call),
        CreateSMSSandboxPhoneNumber => of::<NewSandboxNumber>(call),
        DeleteEndpoint => of::<OnPlatformEndpoint<DeleteEndpointInput>>(call),
        DeletePlatformApplication => {
            of::<OnPlatformApplication<DeletePlatformApplicationInput>>(call)
        }
        DeleteSMSSandboxPhoneNumber => of::<OnPhoneNumber<DeleteSmsSandboxPhoneNumberInput>>(call),
        GetEndpointAttributes => of::<OnPlatformEndpoint<GetEndpointAttributesInput>>(call),
        GetPlatformApplicationAttributes => {
            of::<OnPlatformApplication<GetPlatformApplicationAttributesInput>>(call)
        }
        GetSMSAttributes => of::<GetSmsAttributesInput>(call),
        GetSMSSandboxAccountStatus => of::<GetSmsSandboxAccountStatusInput>(call),
        ListEndpointsByPlatformApplication => of::<PlatformEndpointListing>(call),
        ListOriginationNumbers => of::<AccountListing<ListOriginationNumbersInput>>(call),
        ListPhoneNumbersOptedOut => of::<AccountListing<ListPhoneNumbersOptedOutInput>>(call),
        ListPlatformApplications => of::<AccountListing<ListPlatformApplicationsInput>>(call),
        ListSMSSandboxPhoneNumbers => of::<AccountListing<ListSmsSandboxPhoneNumbersInput>>(call),
        OptInPhoneNumber => of::<OnPhoneNumber<OptInPhoneNumberInput>>(call),
        SetEndpointAttributes => of::<PlatformEndpointUpdate>(call),
        SetPlatformApplicationAttributes => of::<PlatformApplicationUpdate>(call),
        SetSMSAttributes => of::<SmsAttributeUpdate>(call),
        VerifySMSSandboxPhoneNumber => of::<SandboxVerification>(call),
        other => panic!("no input of {other:?} is known"),
    }
}

fn of<I: OperationInput>(call: &AnyCall) -> Option<String> {
    let input: I = call.decode().unwrap();
    input.resource(&call.caller).map(|arn| arn.to_string())
}

/// The resource that the form names for an operation, and whether the form is that of devices.
fn expected(operation: Operation) -> (Option<&'static str>, bool) {
    use Operation::*;
    match operation {
        CreateTopic => (Some(OWN_ARN), false),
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
        assert_eq!(call.operation, services::AnyOperation::Sns(*operation));
        assert_eq!(named(&call, *operation).as_deref(), resource, "{operation:?}");
    }
}
