"""A cluster in enforce mode and without a master key, with its KMS keys, metrics and data files."""

import os
import pathlib
import urllib.request

from kinesis.clients import Streams
from sns.clients import Topics
from support.identities import root, unique
from support.wait import until

SECRET = "must-be-sealed"


def secret():
    """A body that must be in no data file."""
    return unique(SECRET)


class Sealing(Topics, Streams):
    """Queues, topics and streams. Each check ends with a search for secrets in all files."""

    def __init__(self, endpoints):
        super().__init__(endpoints)
        self.admin = root(endpoints)
        self.kms = [self.admin.client("kms", node) for node in range(len(endpoints))]

    def key(self, **arguments):
        return self.kms[0].create_key(**arguments)["KeyMetadata"]["Arn"]

    def change(self, operation, key):
        """Changes a key's state on all nodes."""
        getattr(self.kms[0], operation)(KeyId=key)
        self.catch_up()

    def catch_up(self):
        """Returns when all nodes have seen the changes so far."""
        for sqs in self.nodes:
            sqs.list_queues()

    def configure(self, url, **attributes):
        self.node(0).set_queue_attributes(QueueUrl=url, Attributes=attributes)
        self.catch_up()

    def await_count(self, metric, topic, least=1):
        """Waits for a counter of a topic, summed over the nodes."""

        def values():
            for address in os.environ["ADMIN_ADDRESSES"].split():
                with urllib.request.urlopen(f"http://{address}/metrics", timeout=30) as page:
                    for line in page.read().decode().splitlines():
                        if line.startswith(f"millrace_topic_{metric}_total") and topic.split(":")[-1] in line:
                            yield float(line.split()[-1])

        until(f"{least} {metric}", lambda: sum(values()) >= least)

    def files_with(self, text):
        found = []
        for directory, _, names in os.walk(os.environ["CLUSTER_DIRECTORY"]):
            for path in (pathlib.Path(directory, name) for name in names):
                try:
                    if path.is_file() and text.encode() in path.read_bytes():
                        found.append(path)
                except FileNotFoundError:
                    pass
        return found

    def clean(self):
        leaks = self.files_with(SECRET)
        super().clean()
        assert not leaks, f"plain bodies in {leaks}"
