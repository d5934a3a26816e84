"""The scene of EC2's launch templates."""

from all_services.operations.scenes import Scene, tags


class Ec2(Scene):
    """A template with two versions and a tag."""

    service, also = "ec2", ("LaunchTemplateId",)

    def build(self, operation):
        self.values.update(LaunchTemplateName="old", LaunchTemplateData={"ImageId": "ami-1"}, Versions=["2"])
        made = self.do("CreateLaunchTemplate")["LaunchTemplate"]["LaunchTemplateId"]
        self.values.update(LaunchTemplateId=made, Resources=[made], Tags=tags("new"))
        self.do("CreateLaunchTemplateVersion")
        self.do("CreateTags", Tags=tags("old"))
        self.special = {
            "CreateLaunchTemplate": {"LaunchTemplateName": "new"},
            "ModifyLaunchTemplate": {"DefaultVersion": "2"},
        }

    def resource(self, operation):
        own = "*" if operation == "CreateLaunchTemplate" else self.values["LaunchTemplateId"]
        return "*" if operation.startswith("Describe") else self.arn(f"launch-template/{own}")
