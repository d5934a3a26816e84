"""Inputs of EC2's launch templates."""

from all_services.operations.ec2 import Ec2
from all_services.settings.inputs import Inputs, full


class Ec2Inputs(Inputs):
    scene_class = Ec2

    def values(self):
        versions = dict.fromkeys(("SourceVersion", "MinVersion", "MaxVersion"), "2")
        return versions | {"DryRun": False, "LaunchTemplateName": None, "ResourceType": "launch-template", "MaxResults": 5}

    def CreateLaunchTemplate(self):
        yield full().shown_by("DescribeLaunchTemplateVersions", LaunchTemplateId=None, LaunchTemplateName="new")

    def by_id_and_name(self):
        yield full()
        yield full(LaunchTemplateId=None, LaunchTemplateName="old", DryRun=True).fails("DryRunOperation")

    CreateLaunchTemplateVersion = DeleteLaunchTemplate = DeleteLaunchTemplateVersions = by_id_and_name
    DescribeLaunchTemplateVersions = ModifyLaunchTemplate = by_id_and_name

    def DescribeLaunchTemplates(self):
        ids, filters = [self.scene.values["LaunchTemplateId"]], [{"Name": "tag-key"}]
        yield full(LaunchTemplateIds=ids, LaunchTemplateNames=["old"], Filters=filters)

    def DescribeTags(self):
        yield full(Filters=[{"Name": "key"}])
