"""The scenario `functions`. Its calls and its function are in `function_client.py`."""

import json

import recorder
from cluster import Trouble
from release import CHART, NAME

RUNNERS = f"deployment/{NAME}-runner"


def functions(release, test):
    """sandboxes on two runners; jobs run through a rolling restart of nodes and runners"""
    service = release.cluster.get("-n", release.namespace, "service", NAME)["spec"]
    client = ["python3", "/client/function_client.py", f"{service['clusterIP']}:{service['ports'][0]['port']}"]

    def run(command):
        release.kubectl("exec", recorder.POD, "--", *client, command, seconds=600)

    def admit(standard):
        label = f"pod-security.kubernetes.io/enforce={standard}"
        release.kubectl("label", "--overwrite", "namespace", release.namespace, label)

    def upgrade(**values):
        values = [f"--set-json=runners.{name}={json.dumps(value)}" for name, value in values.items()]
        release.helm("upgrade", NAME, CHART, "--reuse-values", *values, "--wait", "--timeout=240s")

    admit("privileged")
    try:
        small = {"resources.requests": {"cpu": "50m", "memory": "128Mi"}, "graceSeconds": 90}
        upgrade(replicas=2, image=f"{test.image}-runner", secret=f"{NAME}-root", sandbox=test.sandbox, **small)
        for command in ("create", "isolation", "start_jobs"):
            run(command)
        workloads = [f"statefulset/{NAME}", RUNNERS]
        release.kubectl("rollout", "restart", *workloads)
        for workload in workloads:
            release.kubectl("rollout", "status", workload, "--timeout=400s", seconds=420)
        run("await_jobs")
    except Trouble as trouble:
        raise Trouble(f"{trouble}\n{release.kubectl('logs', RUNNERS, '--tail=30', check=False)}") from None
    finally:
        upgrade(replicas=0)
        admit("restricted")
