"""Every way to an error of text messages, as `sns/error_rows.py` has it."""

from sns.error_rows import VALIDATION, invalid, not_null
from sqs.error_rows import Row

# The member for the phone's number, and what operations need besides.
OF_PHONES = {
    "CheckIfPhoneNumberIsOptedOut": ("phoneNumber", {}),
    "CreateSMSSandboxPhoneNumber": ("PhoneNumber", {}),
    "DeleteSMSSandboxPhoneNumber": ("PhoneNumber", {}),
    "OptInPhoneNumber": ("phoneNumber", {}),
    "VerifySMSSandboxPhoneNumber": ("PhoneNumber", {"OneTimePassword": "00000"}),
}
INVALID = "InvalidParameterException"


def rows(at):
    """The table, for a `error_fixture.Fixture`."""
    return [row for part in (_phones, _settings, _lists) for row in part(at)]


def _phones(at):
    for operation, (member, needed) in OF_PHONES.items():
        yield not_null(operation, "phoneNumber", **needed)
        text = "PhoneNumber Reason: input incorrectly formatted"
        yield invalid(operation, text, **{member: "12"}, **needed)

    message = "The phone number is opted out"
    phone = {"PhoneNumber": at.opted_out}
    yield Row("CreateSMSSandboxPhoneNumber", "OptedOutException", message, phone)
    message = "The SMS sandbox has as many phone numbers as it may"
    phone = {"PhoneNumber": at.stranger}
    yield Row("CreateSMSSandboxPhoneNumber", "UserErrorException", message, phone)
    message = "The phone number is not in the SMS sandbox"
    for operation in ("DeleteSMSSandboxPhoneNumber", "VerifySMSSandboxPhoneNumber"):
        yield Row(operation, "ResourceNotFoundException", message, phone | OF_PHONES[operation][1])

    # Passwords of Millrace have six digits.
    verify = {"PhoneNumber": at.sandboxed, "OneTimePassword": "00000"}
    message = "The one-time password is not valid"
    yield Row("VerifySMSSandboxPhoneNumber", "VerificationException", message, verify)
    yield not_null("VerifySMSSandboxPhoneNumber", "oneTimePassword", PhoneNumber=at.sandboxed)


def _settings(at):
    def rejected(name, value, message, error=INVALID):
        return Row("SetSMSAttributes", error, message, {"attributes": {name: value}})

    yield not_null("SetSMSAttributes", "attributes")
    yield rejected("Colour", "blue", "Colour is not a valid attribute")
    yield rejected("DefaultSMSType", "Secret", "DefaultSMSType is invalid")
    role = "arn:aws:iam::111122223333:role/logs"
    message = "Cross-account pass role is not allowed."
    yield rejected("DeliveryStatusIAMRole", role, message, "AuthorizationErrorException")


def _lists(at):
    lists = {"ListOriginationNumbers": 30, "ListSMSSandboxPhoneNumbers": 100}
    for operation, most in lists.items():
        yield invalid(operation, "NextToken", NextToken="made up")
        message = (
            f"1 validation error detected: Value '{most + 1}' at 'maxResults' failed to satisfy constraint: "
            f"Member must have value less than or equal to {most}"
        )
        yield Row(operation, VALIDATION, message, {"MaxResults": most + 1})
    yield invalid("ListPhoneNumbersOptedOut", "NextToken", nextToken="made up")
