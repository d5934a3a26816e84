//! Python and clients of AWS for it.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::installed::{once, run};

/// Where the scripts and their requirements are: cargo runs tests in their package's directory.
const SCRIPTS: &str = "tests/clients/python";

/// Where the clients' programs are.
pub(crate) fn programs() -> PathBuf {
    directory().join("bin")
}

/// A command that runs one of our scripts with the installed clients. `name` is a path such as
/// `sqs/conformance.py`.
pub(crate) fn script(name: &str) -> Command {
    let mut command = Command::new(programs().join("python"));
    command
        .arg(Path::new(SCRIPTS).join(name))
        .env("PYTHONPATH", import_root())
        .env("PYTHONDONTWRITEBYTECODE", "1")
        .env("PYTHONUNBUFFERED", "1");
    command
}

/// The scripts' `PYTHONPATH`. It is absolute, because some scripts change their directory.
pub(crate) fn import_root() -> PathBuf {
    std::path::absolute(SCRIPTS).expect("the working directory exists")
}

/// A command that runs our playbook for Ansible, with its collections for AWS.
pub(crate) fn ansible() -> Command {
    let fetch = "sqs/fetch_ansible.py";
    let wanted = fs::read_to_string(Path::new(SCRIPTS).join(fetch));
    let wanted = wanted.expect("the scripts are in the repository");
    let collections = once("ansible", &wanted, "ansible_collections", |directory| {
        run(script(fetch).arg(directory));
    });
    let mut command = script("sqs/ansible_queues.py");
    command.env("ANSIBLE_COLLECTIONS_PATH", collections);
    command
}

/// The virtual environment with exactly the packages of the requirements.
fn directory() -> PathBuf {
    let requirements = Path::new(SCRIPTS).join("requirements.txt");
    let wanted = fs::read_to_string(&requirements).expect("the requirements are in the repository");
    // It is a link to the machine's Python, which may have been replaced.
    once("python", &wanted, "bin/python", |venv| {
        run(Command::new("python3").args(["-m", "venv"]).arg(venv));
        let mut pip = Command::new(venv.join("bin/python"));
        pip.args([
            "-m",
            "pip",
            "install",
            "--quiet",
            "--disable-pip-version-check",
            "--requirement",
        ]);
        run(pip.arg(&requirements));
    })
}
