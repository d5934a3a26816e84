#!/usr/bin/env python3
"""Ansible's modules for queues and topics, by the playbooks beside this script.

    ansible_queues.py URL [URL ...]

ANSIBLE_COLLECTIONS_PATH says where the collections `amazon.aws` and `community.aws` are.
"""

import json
import os
import sys
import uuid
from pathlib import Path

PLAYBOOKS = ["ansible_queues.yml", "ansible_topics.yml"]


def main(endpoints):
    here = Path(__file__).parent
    settings = {
        "endpoints": endpoints,
        "run": f"playbook-{uuid.uuid4().hex[:8]}",
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
    }
    ansible = str(Path(sys.executable).with_name("ansible-playbook"))
    playbooks = [str(here / playbook) for playbook in PLAYBOOKS]
    os.execv(
        ansible,
        [ansible, "--inventory", "localhost,", "--extra-vars", json.dumps(settings), *playbooks],
    )


if __name__ == "__main__":
    main(sys.argv[1:])
