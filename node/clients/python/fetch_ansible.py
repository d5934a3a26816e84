#!/usr/bin/env python3
"""Puts Ansible's collections for AWS into a folder.

    fetch_ansible.py FOLDER

They come from the package `ansible` on PyPI, which has a hundred others that are not unpacked.
"""

import subprocess
import sys
import zipfile
from pathlib import Path

PACKAGE = "ansible==12.3.0"
WANTED = ("ansible_collections/amazon/aws/", "ansible_collections/community/aws/")


def main(folder):
    pip = [sys.executable, "-m", "pip", "download", "--quiet", "--disable-pip-version-check"]
    subprocess.run(
        [*pip, "--no-deps", "--only-binary", ":all:", "--dest", folder, PACKAGE], check=True
    )
    [package] = Path(folder).glob("*.whl")
    with zipfile.ZipFile(package) as files:
        files.extractall(folder, [name for name in files.namelist() if name.startswith(WANTED)])
    package.unlink()


if __name__ == "__main__":
    main(sys.argv[1])
