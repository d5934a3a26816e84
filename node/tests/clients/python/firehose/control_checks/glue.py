"""Glue's databases, tables and versions."""

from firehose.control_checks import check, fails, table
from support.cluster import equal
from support.identities import allow

MISSING, INVALID = "EntityNotFoundException", "InvalidInputException"
ORDERS = {"DatabaseName": "shop", "TableName": "orders"}


def versions(glue):
    pages = glue.get_paginator("get_table_versions").paginate(**ORDERS, PaginationConfig={"PageSize": 1})
    return list(pages.search("TableVersions[].[VersionId, Table.StorageDescriptor.Columns[0].Name]"))


@check
def databases(account):
    """Deleting one deletes its tables and frees their quota. Its tags count in policies."""
    glue = account.glue
    fails(MISSING, "Database shop", glue.create_table, **table())
    for _ in range(2):
        glue.create_database(DatabaseInput={"Name": "Shop", "Description": "ours"}, Tags={"team": "a"})
        fails("AlreadyExistsException", "Database", glue.create_database, DatabaseInput={"Name": "shop"})
        found = glue.get_database(Name="SHOP")["Database"]
        equal((found["Name"], found["Description"]), ("shop", "ours"))
        fails(MISSING, "Table a", glue.get_table, DatabaseName="shop", Name="a")
        for name in "ab":
            glue.create_table(**table(name=name))
        fails("ResourceNumberLimitExceededException", "3", glue.create_table, **table(name="c"))
        tagged = allow("glue:*", Condition={"StringEquals": {"aws:ResourceTag/team": "a"}})
        user = account.root.user(tagged, allow("glue:*", account.arn("glue", "catalog")))
        user.client("glue").get_database(Name="shop")
        glue.delete_database(Name="shop")
    fails(MISSING, "Database", glue.delete_database, Name="shop")


@check
def changed_databases(account):
    """An update replaces the settings, and keeps the tables and the tags. Policies see a new tag at once."""
    account.new_table()
    glue, arn = account.glue, {"ResourceArn": account.arn("glue", "database/shop")}
    before = glue.get_database(Name="shop")["Database"]
    everyone = {"Principal": {"DataLakePrincipalIdentifier": "IAM_ALLOWED_PRINCIPALS"}, "Permissions": ["ALL"]}
    equal(before["CreateTableDefaultPermissions"], [everyone])
    glue.tag_resource(**arn, TagsToAdd={"team": "a", "stage": "test"})
    for settings in ({"Description": "ours", "CreateTableDefaultPermissions": [everyone]}, {"LocationUri": "s3://a"}):
        glue.update_database(Name="SHOP", DatabaseInput={"Name": "shop", **settings})
        equal(glue.get_database(Name="shop")["Database"], before | settings)
    equal(versions(glue), [["0", "id"]])
    tagged = allow("glue:GetTags", Condition={"StringEquals": {"aws:ResourceTag/team": "a"}})
    user = account.root.user(tagged, allow("glue:*", account.arn("glue", "catalog"))).client("glue", 1)
    equal(user.get_tags(**arn)["Tags"], {"team": "a", "stage": "test"})
    glue.untag_resource(**arn, TagsToRemove=["team"])
    fails("AccessDeniedException", "glue:GetTags", user.get_tags, **arn)
    fails(INVALID, "50 tags", glue.tag_resource, **arn, TagsToAdd=dict.fromkeys(map(str, range(50)), ""))
    fails(INVALID, "renamed", glue.update_database, Name="shop", DatabaseInput={"Name": "other"})
    locked = {"Name": "shop", "CreateTableDefaultPermissions": []}
    fails(INVALID, "CreateTableDefaultPermissions", glue.update_database, Name="shop", DatabaseInput=locked)
    fails(MISSING, "Database", glue.update_database, Name="other", DatabaseInput={"Name": "other"})
    fails(MISSING, "Database", glue.get_tags, ResourceArn=account.arn("glue", "database/other"))
    fails(INVALID, "a database", glue.get_tags, ResourceArn=account.arn("glue", "table/shop/orders"))


@check
def partition_indexes(account):
    """They are shown with the types of their keys, also after an update of the table."""
    glue, by_day = account.glue, table()
    by_day["TableInput"]["PartitionKeys"] = [{"Name": "day", "Type": "date"}]
    glue.create_database(DatabaseInput={"Name": "shop"})
    glue.create_table(**by_day, PartitionIndexes=[{"IndexName": "days", "Keys": ["day"]}])
    glue.update_table(**by_day)
    index = {"IndexName": "days", "Keys": [{"Name": "day", "Type": "date"}], "IndexStatus": "ACTIVE"}
    equal(glue.get_partition_indexes(**ORDERS)["PartitionIndexDescriptorList"], [index])


@check
def table_versions(account):
    """Each update adds one, also if it is retried."""
    account.new_table()
    glue = account.glue
    fails("AlreadyExistsException", "Table", glue.create_table, **table(name="ORDERS"))
    for node in account.retrying("glue"):
        node.update_table(**table("Second"), VersionId="0")
    equal(versions(glue), [["1", "second"], ["0", "id"]])
    fails("ConcurrentModificationException", "1", glue.update_table, **table(), VersionId="0")
    glue.update_table(**table("third"), SkipArchive=True)
    equal(versions(glue), [["2", "third"], ["0", "id"]])
    latest = glue.get_table(DatabaseName="shop", Name="orders")["Table"]
    equal(glue.get_table_version(**ORDERS)["TableVersion"]["Table"], latest)
    first = glue.get_table_version(**ORDERS, VersionId="0")["TableVersion"]["Table"]
    equal((first["VersionId"], first["CreateTime"]), ("0", latest["CreateTime"]))
    fails(MISSING, "Version", glue.get_table_version, **ORDERS, VersionId="1")
    glue.delete_table(DatabaseName="shop", Name="orders")
    fails(MISSING, "Table", glue.update_table, **table())


@check
def rejected_tables(account):
    """Unsupported options and oversized tables change nothing."""
    account.new_table()
    glue, new = account.glue, table(name="new")
    fails(INVALID, "slash", glue.create_table, **table(name="a/b"))
    fails(INVALID, "CatalogId", glue.create_table, **new, CatalogId="1" * 12)
    fails(INVALID, "TransactionId", glue.create_table, **new, TransactionId="a")
    fails(INVALID, "OpenTableFormatInput", glue.create_table, **new, OpenTableFormatInput={})
    fails(INVALID, "PartitionIndexes", glue.create_table, **new, PartitionIndexes=[{"Keys": ["a"], "IndexName": "a"}])
    for words, members in [
        *((name, {name: {}}) for name in ("TargetTable", "FederatedTable", "ViewDefinition")),
        ("SchemaReference", {"StorageDescriptor": {"SchemaReference": {}}}),
        ("1048576 bytes", {"Parameters": dict.fromkeys("abc", "x" * 400_000)}),
    ]:
        fails(INVALID, words, glue.update_table, DatabaseName="shop", TableInput={"Name": "orders", **members})
    equal(versions(glue), [["0", "id"]])
