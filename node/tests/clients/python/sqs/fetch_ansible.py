#!/usr/bin/env python3
"""Puts Ansible's collections for AWS into a directory.

    fetch_ansible.py DIRECTORY

They come from the package `ansible` on PyPI, which has a hundred others that are not unpacked.
"""

import subprocess
import sys
import zipfile
from pathlib import Path

PACKAGE = "ansible==12.3.0"
WANTED = ("ansible_collections/amazon/aws/", "ansible_collections/community/aws/")


def main(directory):
    pip = [sys.executable, "-m", "pip", "download", "--quiet", "--disable-pip-version-check"]
    subprocess.run(
        [*pip, "--no-deps", "--only-binary", ":all:", "--dest", directory, PACKAGE], check=True
    )
    [package] = Path(directory).glob("*.whl")
    with zipfile.ZipFile(package) as files:
        files.extractall(directory, [name for name in files.namelist() if name.startswith(WANTED)])
    package.unlink()


if __name__ == "__main__":
    main(sys.argv[1])
