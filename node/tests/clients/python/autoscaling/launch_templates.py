#!/usr/bin/env python3
"""EC2's launch templates, and the groups that name them. `tests/autoscaling.rs` has the flags that the node needs.

    launch_templates.py URL
"""

import datetime
import functools
import itertools
import re
import uuid

from support import cluster
from support.cluster import equal, rejected
from support.identities import allow, deny, root

DATA = {"ImageId": "ami-1", "Monitoring": {"Enabled": True}}
NAME = {"LaunchTemplateName": "web"}


class Account:
    """A new account with the template `web`."""

    def __init__(self, endpoints):
        self.root = root(endpoints).account()
        self.api, self.scaling = self.root.client("ec2"), self.root.client("autoscaling")
        self.id = self.create("web", **tagged(team="red"))["LaunchTemplateId"]

    def create(self, name, api=None, **more):
        request = {"LaunchTemplateName": name, "LaunchTemplateData": DATA} | more
        return (api or self.api).create_launch_template(**request)["LaunchTemplate"]

    def add(self, data, **more):
        return self.api.create_launch_template_version(**NAME, LaunchTemplateData=data, **more)["LaunchTemplateVersion"]

    def listed(self, operation, member, **arguments):
        """A member of each entry, read in pages of one."""
        pages = self.api.get_paginator(f"describe_{operation}").paginate(MaxResults=1, **arguments)
        return [entry[member] for entry in pages.result_key_iters()[0]]

    def numbers(self, **arguments):
        return self.listed("launch_template_versions", "VersionNumber", **NAME, **arguments)


def check(function):
    return cluster.check(functools.wraps(function)(lambda nodes: function(Account(nodes.endpoints))))


def tagged(**tags):
    pairs = [{"Key": key, "Value": value} for key, value in tags.items()]
    return {"TagSpecifications": [{"ResourceType": "launch-template", "Tags": pairs}]}


def filled(shape, serial):
    """A value with every member. Most plain values differ, so that none can take another's place."""
    match shape.type_name:
        case "structure":
            return {name: filled(member, serial) for name, member in shape.members.items()}
        case "list":
            return [filled(shape.member, serial) for _ in range(2)]
        case "string":
            return shape.enum[0] if shape.enum else f"<é&{next(serial)}"
        case "boolean":
            return next(serial) % 2 == 0
        case "timestamp":
            return datetime.datetime(2030, 1, 2, tzinfo=datetime.timezone.utc)
    return next(serial)


@check
def every_member_of_the_data_is_shown_as_given(a):
    data = filled(a.api.meta.service_model.shape_for("RequestLaunchTemplateData"), itertools.count(1))
    data["SecurityGroupIds"] = [f"sg-{number}" for number in range(12)]
    a.add(data)
    equal(a.listed("launch_template_versions", "LaunchTemplateData", LaunchTemplateId=a.id), [data, DATA])


@check
def versions(a):
    second = a.add({"Monitoring": {"Enabled": False}, "KeyName": "k"}, SourceVersion="1", VersionDescription="two")
    equal(second["LaunchTemplateData"], {"ImageId": "ami-1", "Monitoring": {"Enabled": False}, "KeyName": "k"})
    equal((second["VersionDescription"], second["DefaultVersion"], second["CreatedBy"]), ("two", False, a.root.arn))
    equal(a.add({"KeyName": "k"})["LaunchTemplateData"], {"KeyName": "k"})
    changed = a.api.modify_launch_template(**NAME, DefaultVersion="2")["LaunchTemplate"]
    equal((changed["DefaultVersionNumber"], changed["LatestVersionNumber"]), (2, 3))
    equal((a.numbers(Versions=["$Default", "$Latest"]), a.numbers(MinVersion="2", MaxVersion="2")), ([3, 2], [2]))
    rejected("InvalidParameterValue", a.api.delete_launch_template_versions, **NAME, Versions=["1", "2"])
    reply = a.api.delete_launch_template_versions(**NAME, Versions=["3", "9"])
    lists = (reply[f"{kind}DeletedLaunchTemplateVersions"] for kind in ("Successfully", "Unsuccessfully"))
    equal([[one["VersionNumber"] for one in own] for own in lists], [[3], [9]])
    rejected("InvalidLaunchTemplateId.VersionNotFound", a.numbers, Versions=["3"])
    a.add(DATA)
    equal(a.numbers(), [4, 2, 1])


@check
def a_full_template_takes_versions_again_after_a_deletion(a):
    large = {"UserData": "x" * 400_000}
    a.add(large)
    rejected("LimitExceeded", a.add, data=large)
    a.api.delete_launch_template_versions(**NAME, Versions=["2"])
    a.add(large)


@check
def repeated_calls_count_once(a):
    equal(a.create("other", ClientToken="t"), a.create("other", ClientToken="t"))
    rejected("IdempotentParameterMismatch", a.create, name="other", ClientToken="t", LaunchTemplateData={"KeyName": "k"})
    rejected("InvalidLaunchTemplateName.AlreadyExistsException", a.create, name="other")
    equal(a.add(DATA, ClientToken="t"), a.add(DATA, ClientToken="t"))
    retrying, stamp = a.root.client("ec2"), {"amz-sdk-invocation-id": str(uuid.uuid4()), "amz-sdk-request": "attempt=2"}
    retrying.meta.events.register("before-call", lambda params, **_: params["body"].pop("ClientToken", None) and None)
    retrying.meta.events.register("before-send", lambda request, **_: request.headers.update(stamp))
    equal(a.create("third", retrying), a.create("third", retrying))


@check
def tags_and_filters(a):
    other = a.create("worker")["LaunchTemplateId"]
    a.api.create_tags(Resources=[other], Tags=[{"Key": key, "Value": "blue"} for key in ("a", "b", "team")])
    names = functools.partial(a.listed, "launch_templates", "LaunchTemplateName")
    equal((sorted(names()), names(LaunchTemplateIds=[other])), (["web", "worker"], ["worker"]))
    for name, value, found in ("tag:team", "red", "web"), ("tag-key", "a", "worker"), ("launch-template-name", "wo*", "worker"):
        equal(names(Filters=[{"Name": name, "Values": [value]}]), [found])
    keys = functools.partial(a.listed, "tags", "Key", Filters=[{"Name": "resource-id", "Values": [other]}])
    a.api.delete_tags(Resources=[other], Tags=[{"Key": "a"}, {"Key": "b", "Value": "blue"}, {"Key": "team", "Value": "x"}])
    equal((keys(), a.listed("tags", "Key")), (["team"], ["team", "team"]))
    rejected("TagLimitExceeded", a.api.create_tags, Resources=[other], Tags=[{"Key": str(n)} for n in range(50)])
    a.api.delete_tags(Resources=[other])
    equal(keys(), [])


@check
def errors_have_the_form_of_ec2(a):
    rejected("DryRunOperation", a.api.delete_launch_template, status=412, **NAME, DryRun=True)
    rejected("InvalidLaunchTemplateName.MalformedException", a.create, name="a b")
    rejected("MissingParameter", a.create, name="empty", LaunchTemplateData={})
    rejected("InvalidAction", a.api.describe_instances)
    equal(a.api.delete_launch_template(LaunchTemplateId=a.id)["LaunchTemplate"]["LaunchTemplateName"], "web")
    rejected("InvalidLaunchTemplateId.NotFound", a.api.describe_launch_templates, LaunchTemplateIds=[a.id])
    bodies = []
    a.api.meta.events.register("before-parse", lambda response_dict, **_: bodies.append(response_dict["body"]))
    rejected("InvalidLaunchTemplateName.NotFoundException", a.api.delete_launch_template, **NAME)
    error = rb"<Errors><Error><Code>[^<]+</Code><Message>[^<]+</Message></Error></Errors>"
    assert re.fullmatch(rb"<\?xml[^>]*><Response>%s<RequestID>[^<]+</RequestID></Response>" % error, bodies[0]), bodies
    for key in ("A><b", "A..B", "1", "A.1.2", ""):
        api = a.root.client("ec2")
        api.meta.events.register("before-call", lambda params, **_: params["body"].update({f"LaunchTemplateData.{key}": "x"}))
        rejected("InvalidParameterValue", a.create, name="hostile", api=api)


@check
def a_group_names_a_template_by_id_and_version(a):
    def shown():
        return a.scaling.describe_auto_scaling_groups()["AutoScalingGroups"][0]["LaunchTemplate"]

    def update(**template):
        a.scaling.update_auto_scaling_group(AutoScalingGroupName="g", LaunchTemplate=template)

    create = functools.partial(a.scaling.create_auto_scaling_group, AutoScalingGroupName="g", MinSize=0, MaxSize=1)
    # The name selects the back end, so a created template gives no way around this rule.
    hook = {"LaunchTemplateId": a.create("hook")["LaunchTemplateId"]}
    assert "only account 000000000000" in rejected("AccessDenied", create, status=403, LaunchTemplate=hook)
    create(LaunchTemplate={"LaunchTemplateId": a.id})
    equal(shown(), NAME | {"LaunchTemplateId": a.id, "Version": "$Default"})
    assert "version 2 does not exist" in rejected("ValidationError", update, **NAME, Version="2")
    a.add(DATA)
    update(**NAME, Version="2")
    equal(shown(), NAME | {"LaunchTemplateId": a.id, "Version": "2"})
    assert "either" in rejected("ValidationError", update, **NAME, LaunchTemplateId=a.id)
    assert "cannot be changed" in rejected("ValidationError", update, **hook)
    update(LaunchTemplateName="workers")
    equal(shown(), {"LaunchTemplateName": "workers", "Version": "$Default"})


@check
def conditions_see_tags(a):
    a.create("other")
    for prefix in ("aws", "ec2"):
        api = a.root.user(allow("ec2:*", Condition={"StringEquals": {f"{prefix}:ResourceTag/team": "red"}})).client("ec2")
        api.modify_launch_template(**NAME)
        for name in ("other", "missing"):
            rejected("UnauthorizedOperation", api.modify_launch_template, status=403, LaunchTemplateName=name, DryRun=True)
    api = a.root.user(allow("ec2:*"), deny("*", Condition={"ForAnyValue:StringEquals": {"aws:TagKeys": "team"}})).client("ec2")
    rejected("UnauthorizedOperation", api.delete_tags, status=403, Resources=[a.id])
    api = a.root.user(allow("ec2:CreateLaunchTemplate")).client("ec2")
    rejected("UnauthorizedOperation", a.create, status=403, name="new", api=api, **tagged(team="red"))


if __name__ == "__main__":
    cluster.main(covers=[("ec2", "ec2")])
