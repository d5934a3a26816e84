"""A cluster's nodes as clients of DynamoDB see them, with tables that exist for one check only."""

from support.cluster import Cluster, client, rejected


class Tables(Cluster):
    """Tables."""

    def __init__(self, endpoints):
        super().__init__(endpoints)
        self._dynamodb = [client(endpoint, service="dynamodb") for endpoint in endpoints]
        self._tables = []

    def for_one_check(self):
        own = super().for_one_check()
        own._tables = []
        return own

    def dynamodb(self, n):
        """DynamoDB at a node; any number will do, as with `node`."""
        return self._dynamodb[n % len(self._dynamodb)]

    def table(self, stem="leases", key="leaseKey", sort=None, **arguments):
        """The name of a new table."""
        name = self.name(stem)
        parts = [(key, "HASH")] + ([(sort, "RANGE")] if sort else [])
        arguments.setdefault("BillingMode", "PAY_PER_REQUEST")
        self.dynamodb(0).create_table(
            TableName=name,
            KeySchema=[{"AttributeName": part, "KeyType": kind} for part, kind in parts],
            AttributeDefinitions=[{"AttributeName": part, "AttributeType": "S"} for part, _ in parts],
            **arguments,
        )
        return self.remember_table(name)

    def remember_table(self, name):
        """Deletes this table at the end; returns its name."""
        with self._lock:
            self._tables.append(name)
        return name

    def clean(self):
        for name in self._tables:
            self.dynamodb(0).delete_table(TableName=name)
        super().clean()


def invalid(call, **arguments):
    """Demands the commonest rejection; returns its message."""
    return rejected("ValidationException", call, **arguments)


def failed(call, **arguments):
    """Demands that a condition does not hold."""
    return rejected("ConditionalCheckFailedException", call, **arguments)


def text(value):
    """An attribute value that is a text."""
    return {"S": value}


def number(value):
    """An attribute value that is a number."""
    return {"N": str(value)}
