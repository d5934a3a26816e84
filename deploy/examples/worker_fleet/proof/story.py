"""Keeps a backlog for two steps, kills the alarms' leader between them, and lets the queue drain."""

import itertools
import pathlib
import re
import sys
import time

import fleet
import mistakes
from harness import access, queues
from harness.trouble import until
from harness.verdict import Verdict

WORKER = pathlib.Path(fleet.__file__).with_name("worker.py")
BACKLOG = 60
TIMEOUT_SECONDS = 240
# An alarm repeats its step each minute. A doubled step would come with one of the next evaluations.
REPEAT_SECONDS_MIN = 45


class Run:
    def __init__(self, stage):
        self.cluster = stage.cluster("--scaling-template", f"{fleet.TEMPLATE}=processes")
        self.sqs, self.scaling = queues.client(self.cluster), queues.client(self.cluster, "autoscaling")
        self.url = queues.create(self.sqs, fleet.QUEUE)
        fleet.create(self.scaling, queues.client(self.cluster, "cloudwatch"))
        group = f"autoScalingGroup:*:autoScalingGroupName/{fleet.GROUP}"
        allowed = [access.allow_queue(self.url, *access.CONSUME), access.allow("autoscaling", group, "RecordWorkerHeartbeat")]
        command = [*mistakes.WRAPPERS.get(stage.breakage, []), sys.executable, WORKER, self.url]
        environment = access.user(self.cluster, "worker", *allowed)
        self.supervisor = stage.process("workers", [stage.millrace, "workers", fleet.GROUP, "--", *command], environment)
        self.sent, self.events = 0, []

    def told(self, event, field):
        self.events += self.supervisor.events()
        return [each[field] for each in self.events if each["event"] == event]

    def send_until(self, workers):
        def have_started():
            while self.sent - len(self.told("done", "job")) < BACKLOG:
                self.sqs.send_message(QueueUrl=self.url, MessageBody=str(self.sent))
                self.sent += 1
            return len(self.told("started", "instance")) >= workers

        until(f"{workers} workers have started", have_started, TIMEOUT_SECONDS)

    def is_at_zero(self):
        [group] = self.scaling.describe_auto_scaling_groups()["AutoScalingGroups"]
        return not group["DesiredCapacity"] and not group["Instances"]


def play(stage):
    run = Run(stage)
    began = time.time()
    run.send_until(fleet.STEP)
    print(f"the first worker started {run.told('started', 'at')[0] - began:.0f} s after the backlog", flush=True)
    leader = run.cluster.leader_of("us-east-1/alarms")
    run.cluster.kill(leader)
    print(f"node {leader.number}, which evaluates the alarms, is killed", flush=True)
    run.send_until(2 * fleet.STEP)
    until("the group is back at zero", run.is_at_zero, TIMEOUT_SECONDS, pause=1)
    return judge(run)


def judge(run):
    sizes, times = [], []
    for activity in reversed(run.scaling.describe_scaling_activities(AutoScalingGroupName=fleet.GROUP)["Activities"]):
        if change := re.search(r"desired capacity from \d+ to (\d+)", activity["Cause"]):
            print(activity["Cause"])
            sizes.append(int(change[1]))
            times.append(activity["StartTime"].timestamp())
    verdict = Verdict()
    verdict.equal("the group grew step by step, and returned to zero", sizes, [*range(fleet.STEP, max(sizes) + 1, fleet.STEP), 0])
    gaps = [later - earlier for earlier, later in itertools.pairwise(times[:-1])]
    verdict.none("the new leader repeated no step", [gap for gap in gaps if gap < REPEAT_SECONDS_MIN])
    started = sorted(run.told("started", "instance"))
    verdict.equal("no worker was started twice or replaced", len(started), max(sizes))
    verdict.equal("each worker ended gracefully", sorted(run.told("stopped", "instance")), started)
    verdict.none("each job was done", set(map(str, range(run.sent))) - set(run.told("done", "job")))
    return verdict.speak(f"{len(started)} workers came for {run.sent} jobs and left again, although the alarms' leader was killed.")
