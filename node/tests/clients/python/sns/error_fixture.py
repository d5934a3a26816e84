"""What errors of SNS are about: topics, apps on devices, and phones."""

import json
import time
from types import SimpleNamespace

from support.stand_ins import TIMEOUT

# AWS: a sandbox has no more numbers.
SANDBOX_MAX = 10
OPTED_OUT = "+15550009999"


def credential(project):
    """A service account of Google, which nobody uses."""
    key = "-----BEGIN PRIVATE KEY-----\nMAA=\n-----END PRIVATE KEY-----\n"
    return json.dumps(
        {"project_id": project, "client_email": "push@example.com", "private_key": key}
    )


class Fixture(SimpleNamespace):
    """The names of all of them. `gateway` stands in for the one that takes text messages."""

    def __init__(self, cluster, gateway):
        super().__init__(cluster=cluster, name=cluster.name("never"))
        self._topics()
        self._apps()
        self._phones(gateway)

    def _topics(self):
        self.topic, queue = self.cluster.topic("errors"), self.cluster.queue("errors")
        self.ended = self.cluster.subscribe(self.topic, queue)
        self.cluster.sns(1).unsubscribe(SubscriptionArn=self.ended)
        self.subscription = self.cluster.subscribe(self.topic, queue)
        archive = '{"MessageRetentionPeriod":"1"}'
        self.archived = self.cluster.topic("archived", fifo=True, ArchivePolicy=archive)

    def _apps(self):
        sns, disabled = self.cluster.sns(2), {"Enabled": "false"}

        def application():
            attributes = {"PlatformCredential": credential("project")}
            arguments = {
                "Name": self.cluster.name("app"),
                "Platform": "GCM",
                "Attributes": attributes,
            }
            return sns.create_platform_application(**arguments)["PlatformApplicationArn"]

        def device(application, token, **attributes):
            arguments = {
                "PlatformApplicationArn": application,
                "Token": token,
                "Attributes": attributes,
            }
            return sns.create_platform_endpoint(**arguments)["EndpointArn"]

        self.token = "token"
        self.application, self.disabled_application = application(), application()
        self.device = device(self.application, self.token)
        self.disabled_device = device(self.application, "disabled", **disabled)
        self.device_of_disabled = device(self.disabled_application, self.token)
        sns.set_platform_application_attributes(
            PlatformApplicationArn=self.disabled_application, Attributes=disabled
        )

    def _phones(self, gateway):
        sns = self.cluster.sns(0)

        def answer(request):
            return (410 if json.loads(request.body)["PhoneNumber"] == OPTED_OUT else 200, {})

        gateway.answers["/sms"] = answer
        self.opted_out, self.stranger = OPTED_OUT, "+15550008888"
        sns.publish(PhoneNumber=self.opted_out, Message="unwanted")
        deadline = time.monotonic() + TIMEOUT
        while not sns.check_if_phone_number_is_opted_out(phoneNumber=self.opted_out)["isOptedOut"]:
            assert time.monotonic() < deadline, "the number was not opted out"
        self.sandbox = [f"+1555000{number:04}" for number in range(SANDBOX_MAX)]
        for number in self.sandbox:
            sns.create_sms_sandbox_phone_number(PhoneNumber=number)
        self.sandboxed = self.sandbox[0]

    def clean(self):
        """Deletes all that other scripts could notice."""
        sns = self.cluster.sns(0)
        for application in (self.application, self.disabled_application):
            sns.delete_platform_application(PlatformApplicationArn=application)
        for number in self.sandbox:
            sns.delete_sms_sandbox_phone_number(PhoneNumber=number)
        sns.opt_in_phone_number(phoneNumber=self.opted_out)
        # It could not be deleted as it is.
        change = {"AttributeName": "ArchivePolicy", "AttributeValue": "{}"}
        sns.set_topic_attributes(TopicArn=self.archived, **change)
        self.cluster.clean()
