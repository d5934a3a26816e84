//! Finds the interpreters on the `PATH`, and asks each for its version and its directories.

use std::env::{split_paths, var_os};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use anyhow::Context;
use tokio::process::Command;
use tokio::time::timeout;

use super::language::RuntimeLanguage;

const PROBE_TIMEOUT: Duration = Duration::from_secs(30);
/// The newest `python3.N` that is looked for.
const PYTHON_MINOR_MAX: u32 = 20;
const PYTHON_PROBE: &str = "import importlib.util, sys
print('version =', sys.version_info[1])
print('program =', sys.executable)
print('client =', importlib.util.find_spec('awslambdaric') is not None)
for each in sys.prefix, sys.base_prefix: print('prefix =', each)";
const NODE_PROBE: &str = "`version = ${parseInt(process.versions.node)}
program = ${process.execPath}
prefix = ${path.resolve(process.execPath, '../..')}`";
/// A prefix may be a home directory, so functions see only these parts of it.
const PREFIX_PARTS: [&str; 4] = ["bin", "lib", "lib64", "pyvenv.cfg"];

#[derive(Clone)]
pub(super) struct Interpreter {
    pub(super) language: RuntimeLanguage,
    /// For Python, this is the minor version.
    pub(super) version: u32,
    /// The real program, because the one on the `PATH` may be a version manager's slow wrapper.
    pub(super) program: PathBuf,
    /// The directories and files that it needs.
    pub(super) paths: Vec<PathBuf>,
    /// Whether a Python has AWS's runtime client among its own packages.
    pub(super) has_own_client: bool,
}

impl Interpreter {
    /// Returns `None` if the program fails or is too old, and an error if it does not answer.
    pub(super) async fn probe(
        language: RuntimeLanguage,
        program: &Path,
        user: Option<u32>,
    ) -> anyhow::Result<Option<Interpreter>> {
        let mut command = clean_command(program, user);
        for name in ["HOME", "PATH", "PYENV_VERSION"] {
            command.envs(var_os(name).map(|value| (name, value)));
        }
        command.args(match language {
            RuntimeLanguage::Python => ["-I", "-c", PYTHON_PROBE].as_slice(),
            RuntimeLanguage::Nodejs => ["-p", NODE_PROBE].as_slice(),
            RuntimeLanguage::Java => ["-XshowSettings:properties", "-version"].as_slice(),
        });
        let output = timeout(PROBE_TIMEOUT, command.output()).await;
        let output = output.with_context(|| format!("{} does not answer", program.display()))?;
        Ok(output.ok().filter(|output| output.status.success()).and_then(|output| {
            let text = [output.stdout, output.stderr].concat();
            Interpreter::parse(language, &String::from_utf8_lossy(&text))
        }))
    }

    fn parse(language: RuntimeLanguage, text: &str) -> Option<Interpreter> {
        let values = |name: &str| {
            let pairs = text.lines().filter_map(|line| line.trim().split_once(" = "));
            Vec::from_iter(pairs.filter(|pair| pair.0 == name).map(|pair| pair.1))
        };
        let (version, program, prefixes) = if language == RuntimeLanguage::Java {
            let homes = values("java.home");
            let program = Path::new(homes.first()?).join("bin/java");
            (values("java.specification.version"), program, homes)
        } else {
            (values("version"), PathBuf::from(values("program").first()?), values("prefix"))
        };
        let version: u32 = version.first()?.parse().ok()?;
        let parts =
            prefixes.iter().flat_map(|it| PREFIX_PARTS.map(|part| Path::new(it).join(part)));
        let has_settings = language == RuntimeLanguage::Java;
        let settings =
            prefixes.iter().filter(|_| has_settings).map(|it| Path::new(it).join("conf"));
        let paths =
            parts.chain(settings).chain([program.clone()]).filter(|path| path.exists()).collect();
        let has_own_client = values("client") == ["True"];
        let found = Interpreter { language, version, program, paths, has_own_client };
        (version >= language.version_min()).then_some(found)
    }

    /// Its name in AWS's API.
    pub(super) fn runtime(&self) -> String {
        match self.language {
            RuntimeLanguage::Python => format!("python3.{}", self.version),
            RuntimeLanguage::Nodejs => format!("nodejs{}.x", self.version),
            RuntimeLanguage::Java => format!("java{}", self.version),
        }
    }
}

/// All programs in `JAVA_HOME` and on the `PATH` that may be interpreters, the preferred first.
pub(super) fn candidates() -> Vec<(RuntimeLanguage, PathBuf)> {
    let mut names = vec![
        (RuntimeLanguage::Python, "python3".to_owned()),
        (RuntimeLanguage::Nodejs, "node".to_owned()),
        (RuntimeLanguage::Java, "java".to_owned()),
    ];
    let minors = RuntimeLanguage::Python.version_min()..=PYTHON_MINOR_MAX;
    names.extend(minors.map(|minor| (RuntimeLanguage::Python, format!("python3.{minor}"))));
    let java = var_os("JAVA_HOME").map(|home| Path::new(&home).join("bin"));
    let path = var_os("PATH").unwrap_or_default();
    let (mut found, mut seen) = (Vec::new(), Vec::new());
    for directory in java.into_iter().chain(split_paths(&path)).filter(|it| it.is_absolute()) {
        for (language, name) in &names {
            let program = directory.join(name);
            // A virtual environment links to another Python, but has packages of its own.
            if let (Ok(real), Ok(real_directory)) =
                (program.canonicalize(), directory.canonicalize())
                && !seen.contains(&(real.clone(), real_directory.clone()))
            {
                seen.push((real, real_directory));
                found.push((*language, program));
            }
        }
    }
    found
}

/// A command of the functions' user, without the runner's variables.
pub(super) fn clean_command(program: &Path, user: Option<u32>) -> Command {
    let mut command = Command::new(program);
    command.env_clear().stdin(Stdio::null()).kill_on_drop(true);
    if let Some(user) = user {
        command.uid(user).gid(user);
    }
    command
}
