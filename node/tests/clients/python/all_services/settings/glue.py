"""Inputs of Glue."""

from all_services.operations.scenes import Glue
from all_services.settings.inputs import Inputs


class GlueInputs(Inputs):
    scene_class = Glue

    def values(self):
        return {
            "CatalogId": self.scene.account,
            "CreateTableDefaultPermissions": [],
            "PartitionIndexes": [{"IndexName": "days", "Keys": ["day"]}],
            "PartitionKeys": [{"Name": "day", "Type": "date"}],
            "VersionId": "0",
        }
