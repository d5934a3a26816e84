//! What each language needs beside its interpreter, and where that is installed.

use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use clap::ValueEnum;

use crate::download::version_of;

pub(super) const LANGUAGES: [RuntimeLanguage; 3] =
    [RuntimeLanguage::Python, RuntimeLanguage::Nodejs, RuntimeLanguage::Java];

const PYTHON_FILES: &[(&str, &str)] =
    &[("requirements.txt", include_str!("../../runtimes/python/requirements.txt"))];
const NODE_FILES: &[(&str, &str)] = &[
    ("package.json", include_str!("../../runtimes/nodejs/package.json")),
    ("package-lock.json", include_str!("../../runtimes/nodejs/package-lock.json")),
    ("index.mjs", include_str!("../../runtimes/nodejs/index.mjs")),
    ("imports.mjs", include_str!("../../runtimes/nodejs/imports.mjs")),
    ("log.mjs", include_str!("../../runtimes/nodejs/log.mjs")),
];
const JAVA_FILES: &[(&str, &str)] = &[("jars.txt", JARS)];
/// Each line has the SHA-256, the name and the version of an artifact of `com.amazonaws`.
pub(super) const JARS: &str = include_str!("../../runtimes/java/jars.txt");
/// The native part of AWS's runtime client for Java.
pub(super) const JAVA_LIBRARY: &str = "runtime-client.so";

#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub(super) enum RuntimeLanguage {
    Python,
    Nodejs,
    Java,
}

impl RuntimeLanguage {
    pub(super) fn family(self) -> &'static str {
        match self {
            RuntimeLanguage::Python => "python",
            RuntimeLanguage::Nodejs => "nodejs",
            RuntimeLanguage::Java => "java",
        }
    }

    /// The oldest version that the pinned packages support. For Python, it is the minor version.
    pub(super) fn version_min(self) -> u32 {
        match self {
            RuntimeLanguage::Python => 10,
            RuntimeLanguage::Nodejs => 20,
            RuntimeLanguage::Java => 11,
        }
    }

    pub(super) fn requirement(self) -> String {
        let name = match self {
            RuntimeLanguage::Python => "Python 3.",
            RuntimeLanguage::Nodejs => "Node.js ",
            RuntimeLanguage::Java => "Java ",
        };
        format!("{name}{} or newer", self.version_min())
    }

    /// The names and texts of the files that an installation starts with.
    pub(super) fn files(self) -> &'static [(&'static str, &'static str)] {
        match self {
            RuntimeLanguage::Python => PYTHON_FILES,
            RuntimeLanguage::Nodejs => NODE_FILES,
            RuntimeLanguage::Java => JAVA_FILES,
        }
    }

    /// New pins get a new directory, so running processes keep theirs. Only Python's packages
    /// depend on the interpreter's version.
    pub(super) fn directory(self, home: &Path, version: u32) -> PathBuf {
        static PINS: LazyLock<[String; 3]> =
            LazyLock::new(|| LANGUAGES.map(|language| version_of(language.files())));
        let pins = &PINS[self as usize];
        home.join(match self {
            RuntimeLanguage::Python => format!("python3.{version}-{pins}"),
            _ => format!("{}-{pins}", self.family()),
        })
    }
}

/// The directory of all installations.
pub(super) fn home() -> PathBuf {
    let given = std::env::var_os("MILLRACE_RUNTIMES_HOME").filter(|home| !home.is_empty());
    let default = || std::env::home_dir().unwrap_or_default().join(".cache/millrace/runtimes");
    let home = given.map_or_else(default, PathBuf::from);
    std::path::absolute(&home).unwrap_or(home)
}
