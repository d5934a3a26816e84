"""STS tells a caller who it is."""

import re

from cluster import check, client, equal


@check
def a_caller_learns_its_identity(cluster):
    """an access key is a user of the default account, the same at each node; an account id is its root"""

    def identity(endpoint, key):
        found = client(endpoint, key, service="sts").get_caller_identity()
        return found["Account"], found["Arn"], found["UserId"]

    [(account, arn, user)] = {identity(endpoint, "alice") for endpoint in cluster.endpoints}
    equal((account, arn), ("000000000000", "arn:aws:iam::000000000000:user/alice"))
    assert re.fullmatch("AIDA[A-Z2-7]{17}", user), user
    assert identity(cluster.endpoints[0], "bob")[2] != user, "two users have one id"
    other = "111122223333"
    equal(identity(cluster.endpoints[0], other), (other, f"arn:aws:iam::{other}:root", other))
