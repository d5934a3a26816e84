"""Runs the commands of the README and of deploy/docs. Arguments: the binary, and the URL of a `dev`.

deploy/docs/README.md has the notation.
"""

import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[5]
DOCS = ROOT / "deploy/docs"
# installation.py runs these on servers.
ON_SERVERS = ["installing.md", "backup.md", "security.md"]
BLOCK = re.compile(r"^```([^\n]*)\n(.*?)^```$", re.M | re.S)
COMMAND = re.compile(r"^\$ ((?:.*\\\n)*.*)\n((?:(?!\$ ).*\n)*)", re.M)


class Reader:
    """Follows pages in one directory. `local` maps their hosts, ports and paths to the test's."""

    def __init__(self, binary, directory, local, **variables):
        self.directory, self.local, self.exports = Path(directory), local, []
        path = [Path(binary).resolve().parent, Path(sys.executable).parent, os.environ["PATH"], "/usr/sbin"]
        self.variables = {"PATH": ":".join(map(str, path)), "HOME": directory, "AWS_EC2_METADATA_DISABLED": "true"}
        self.variables.update(variables)

    def localize(self, text, more=()):
        local = {**dict(more), **{old: new for old, new in self.local.items() if old not in more}}
        return re.sub("|".join(map(re.escape, local)), lambda found: local[found[0]], text)

    def follow(self, page):
        assert not re.search(r"^\s*\$ ", BLOCK.sub("", page), re.M), "a prompt outside a console block"
        for kind, block in BLOCK.findall(self.localize(page)):
            if title := re.search(r'title="(.+)"', kind):
                (self.directory / title[1]).write_text(block)
            commands = COMMAND.findall(block)
            assert bool(commands) == (kind == "console"), f"only console blocks have prompts:\n{block}"
            for command, stated in commands:
                output = self.run(command)
                pattern = ".*".join(re.escape(" ".join(part.split())) for part in (stated or "...").split("..."))
                assert re.fullmatch(pattern, " ".join(output.split())), f"{command} printed:\n{output}not:\n{stated}"
                # The pages' empty receives make dead letters, which arrive sooner than a person types.
                if source := re.search(r"no message; `millrace queue why (\w+)", output):
                    self.until(f"millrace queue peek {source[1]}-dlq | grep visible")

    def until(self, command):
        self.run(f"until {command} > /dev/null; do sleep 0.2; done")

    def run(self, command):
        shell = ["timeout", "120", "bash", "-eo", "pipefail", "-c", "\n".join(["exec 2>&1", *self.exports, command])]
        done = subprocess.run(shell, cwd=self.directory, env=self.variables, input="", capture_output=True, text=True)
        print(f"$ {command}\n{done.stdout}", end="")
        status = re.search(r"# exits with (\d+)", command)
        assert done.returncode == (int(status[1]) if status else 0), f"{command} exited with {done.returncode}"
        if command.startswith("export "):
            self.exports.append(command)
        return done.stdout


def main(binary, endpoint):
    pages = [ROOT / "README.md", *(page for page in sorted(DOCS.glob("*.md")) if page.name not in ON_SERVERS)]
    for number, page in enumerate(pages):
        # A region for each page keeps their resources apart. Unsigned calls need the default one.
        region = "us-east-1" if page.name == "migrating.md" else f"us-west-{number + 1}"
        variables = {"AWS_ENDPOINT_URL": endpoint, "AWS_DEFAULT_REGION": region}
        variables.update(AWS_ACCESS_KEY_ID="test", AWS_SECRET_ACCESS_KEY="test")
        print(f"\n# {page.name}")
        with tempfile.TemporaryDirectory() as directory:
            local = {"http://127.0.0.1:4566": endpoint, "us-east-1": region}
            Reader(binary, directory, local, **variables).follow(page.read_text())


if __name__ == "__main__":
    main(*sys.argv[1:])
