"""The AWS CLI as a person uses it, with nothing of this user's own settings."""

import json
import os
import subprocess
import sys
from pathlib import Path

AWS = Path(sys.executable).parent / "aws"
ENVIRONMENT = {
    "PATH": os.environ["PATH"],
    "HOME": "/nonexistent",
    "AWS_ACCESS_KEY_ID": "test",
    "AWS_SECRET_ACCESS_KEY": "test",
    "AWS_DEFAULT_REGION": "us-east-1",
    "AWS_PAGER": "",
}


def aws(service, endpoint, *arguments, fails_with=None):
    """Runs `aws SERVICE`; returns what it printed, as JSON."""
    command = [str(AWS), "--endpoint-url", endpoint, "--output", "json", service, *arguments]
    print("$ aws", *command[1:], flush=True)
    done = subprocess.run(command, env=ENVIRONMENT, capture_output=True, text=True, timeout=120)
    print(done.stdout, done.stderr, flush=True)
    if fails_with is not None:
        assert done.returncode != 0, "succeeded"
        assert fails_with in done.stderr, f"no {fails_with} in the error"
        return None
    assert done.returncode == 0, f"exit code {done.returncode}"
    return json.loads(done.stdout) if done.stdout.strip() else {}
