//! Finds interpreters and AWS's runtime clients, and builds the command of a function's process.

use std::collections::BTreeMap;
use std::env::{split_paths, var_os};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::OnceLock;
use std::time::Duration;

use api_lambda::runner::{Environment, family};
use raft::env::Backoff;
use tokio::process::Command;
use tokio::time::{sleep, timeout};

use crate::failure::Failure;
use crate::frames::WITH_CHANNEL;

const SEARCHES: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(8));
const PROBE_TIMEOUT: Duration = Duration::from_secs(30);
/// Prints the real interpreter, because `python3` may be a version manager's slow wrapper.
const PYTHON_PROBE: &str = "import sys, awslambdaric; print(sys.executable)";
const INSTALL_PYTHON: &str =
    "put Python 3 on the runner's PATH, and run `python3 -m pip install awslambdaric boto3`";
const INSTALL_NODE: &str =
    "put Node.js on the runner's PATH, and run `npm install --global aws-lambda-ric`";

#[derive(Default)]
pub(crate) struct Runtimes {
    user: Option<u32>,
    python: OnceLock<PathBuf>,
    node: OnceLock<PathBuf>,
}

impl Runtimes {
    pub(crate) async fn find(user: Option<u32>) -> Runtimes {
        let runtimes = Runtimes { user, ..Runtimes::default() };
        runtimes.search().await;
        runtimes
    }

    /// Notices runtimes that are installed later.
    pub(crate) async fn keep_searching(&self) {
        for earlier in 0.. {
            sleep(SEARCHES.pause(earlier)).await;
            self.search().await;
        }
    }

    async fn search(&self) {
        if let Some(client) = on_path("node").and(on_path("aws-lambda-ric")) {
            self.node.get_or_init(|| client);
        }
        if self.python.get().is_some() {
            return;
        }
        let mut probe = self.clean_command(Path::new("python3"));
        probe.args(["-c", PYTHON_PROBE]).envs(inherited(&["HOME", "PYENV_VERSION"]));
        if let Ok(Ok(output)) = timeout(PROBE_TIMEOUT, probe.output()).await
            && output.status.success()
        {
            self.python.get_or_init(|| String::from_utf8_lossy(&output.stdout).trim().into());
        }
    }

    /// The families that can be started, and what to install for the others.
    pub(crate) fn offer(&self) -> (Vec<String>, BTreeMap<String, String>) {
        let (mut found, mut missing) = (vec!["provided".to_owned()], BTreeMap::new());
        for (family, program, advice) in
            [("python", &self.python, INSTALL_PYTHON), ("nodejs", &self.node, INSTALL_NODE)]
        {
            if program.get().is_some() {
                found.push(family.to_owned());
            } else {
                let user = self.user.map(|user| format!("; user {user} must be able to read both"));
                missing.insert(family.to_owned(), advice.to_owned() + &user.unwrap_or_default());
            }
        }
        (found, missing)
    }

    /// The installations that a sandbox must show. A virtual environment links to another one.
    pub(crate) fn directories(&self) -> Vec<PathBuf> {
        let programs = self.python.get().into_iter().chain(self.node.get());
        let programs = programs.flat_map(|path| [Some(path.clone()), path.canonicalize().ok()]);
        programs.filter_map(|path| Some(path?.parent()?.parent()?.to_owned())).collect()
    }

    /// The command for a function whose code is in `root`.
    pub(crate) fn command(&self, function: &Environment, root: &Path) -> Result<Command, Failure> {
        let (runtime, handler) = (&function.runtime, function.handler.as_str());
        let bootstrap = root.join("bootstrap");
        let (program, arguments) = match family(runtime) {
            "python" => (self.python.get(), vec!["-B", "-u", "-m", "awslambdaric", handler]),
            "nodejs" => (self.node.get(), vec![handler]),
            other => ((other == "provided").then_some(&bootstrap), Vec::new()),
        };
        let program =
            program.ok_or_else(|| Failure::Runner(format!("{runtime} is not installed")))?;
        // As on AWS, only the managed runtimes have the channel for log frames.
        let mut command = if family(runtime) == "provided" {
            self.clean_command(program)
        } else {
            let mut shell = self.clean_command(Path::new(WITH_CHANNEL[0]));
            shell.args(&WITH_CHANNEL[1..]).arg(program);
            shell
        };
        command.args(arguments).current_dir(root);
        Ok(command)
    }

    /// A command of the functions' user. It inherits only the places of programs and packages.
    fn clean_command(&self, program: &Path) -> Command {
        let mut command = Command::new(program);
        command.env_clear().stdin(Stdio::null()).kill_on_drop(true);
        command.envs(std::env::home_dir().map(|home| ("PYTHONUSERBASE", home.join(".local"))));
        command.envs(inherited(&["PATH", "PYTHONPATH", "PYTHONUSERBASE", "NODE_PATH"]));
        if let Some(user) = self.user {
            command.uid(user).gid(user);
        }
        command
    }
}

fn inherited(names: &[&'static str]) -> Vec<(&'static str, std::ffi::OsString)> {
    names.iter().filter_map(|name| Some((*name, var_os(name)?))).collect()
}

fn on_path(program: &str) -> Option<PathBuf> {
    let path = var_os("PATH")?;
    split_paths(&path).find_map(|directory| directory.join(program).canonicalize().ok())
}
