//! The runtimes that this machine can run: an interpreter on the `PATH`, with its installed files.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use api_lambda::runner::family;
use api_lambda::runtimes::{PROVIDED, version};
use futures::future::join_all;
use parking_lot::Mutex;
use tokio::time::sleep;

pub(crate) mod install;
mod interpreter;
mod language;
mod launch;

use interpreter::{Interpreter, candidates, clean_command};
use language::{LANGUAGES, RuntimeLanguage};
pub(crate) use launch::{ProcessDirectories, ProcessLaunch};

const SEARCH_INTERVAL: Duration = Duration::from_secs(2);

pub(crate) struct InstalledRuntimes {
    user: Option<u32>,
    /// The directory of `millrace functions install`.
    home: PathBuf,
    usable: Mutex<Arc<Vec<Interpreter>>>,
    /// The files that the last complete search depended on, with their times of modification.
    searched: Mutex<Vec<(PathBuf, Option<SystemTime>)>>,
}

impl InstalledRuntimes {
    pub(crate) async fn find(user: Option<u32>) -> InstalledRuntimes {
        let (usable, searched) = Default::default();
        let runtimes = InstalledRuntimes { user, home: language::home(), usable, searched };
        runtimes.search().await;
        runtimes
    }

    /// Notices runtimes that are installed later.
    pub(crate) async fn keep_searching(&self) {
        loop {
            sleep(SEARCH_INTERVAL).await;
            self.search().await;
        }
    }

    /// Starts the interpreters only if one of them, or the installation, has changed.
    async fn search(&self) {
        let mut programs = candidates();
        // Only Python can have a runtime client without our installation.
        programs.retain(|(language, _)| {
            *language == RuntimeLanguage::Python || language.directory(&self.home, 0).exists()
        });
        let paths = programs.iter().map(|(_, path)| path).chain([&self.home]);
        let modified = |path: &Path| path.metadata().and_then(|file| file.modified()).ok();
        let files = Vec::from_iter(paths.map(|path| (path.clone(), modified(path))));
        if *self.searched.lock() == files {
            return;
        }
        let probes = programs.iter().map(|(language, path)| self.probe(*language, path));
        let probes = join_all(probes).await;
        if probes.iter().all(Result::is_ok) {
            *self.searched.lock() = files;
        }
        *self.usable.lock() = Arc::new(probes.into_iter().flatten().flatten().collect());
    }

    /// Returns `None` if the functions' user cannot run functions with this program.
    async fn probe(
        &self,
        language: RuntimeLanguage,
        path: &Path,
    ) -> anyhow::Result<Option<Interpreter>> {
        let Some(found) = Interpreter::probe(language, path, self.user).await? else {
            return Ok(None);
        };
        let mut enter = clean_command(Path::new("/bin/sh"), self.user);
        enter.args(["-c", ":"]).current_dir(language.directory(&self.home, found.version));
        let is_usable = found.has_own_client || enter.status().await.is_ok();
        Ok(is_usable.then_some(found))
    }

    /// The exact runtimes that can be started, and what to do for each missing family.
    pub(crate) fn offer(&self) -> (Vec<String>, BTreeMap<String, String>) {
        let usable = self.usable.lock().clone();
        let mut names = Vec::from_iter(usable.iter().map(Interpreter::runtime));
        names.extend(PROVIDED.map(str::to_owned));
        names.sort();
        names.dedup();
        let is_missing =
            |language: &RuntimeLanguage| usable.iter().all(|it| it.language != *language);
        let missing = LANGUAGES.into_iter().filter(is_missing);
        (names, missing.map(|it| (it.family().to_owned(), self.advice(it))).collect())
    }

    fn advice(&self, language: RuntimeLanguage) -> String {
        let (needed, family) = (language.requirement(), language.family());
        let reader = self.user.map(|user| {
            format!("; user {user} must be able to read both (see MILLRACE_RUNTIMES_HOME)")
        });
        format!(
            "put {needed} on the runner's PATH, and run `millrace functions install {family}` \
             there{}",
            reader.unwrap_or_default()
        )
    }

    /// The interpreter of the same version, or else the next newer one, or else the newest.
    fn choose(&self, runtime: &str) -> Option<Interpreter> {
        let (usable, wanted) = (self.usable.lock().clone(), version(runtime).unwrap_or_default());
        let same = usable.iter().filter(|it| it.language.family() == family(runtime));
        same.min_by_key(|it| (it.version < wanted, it.version.abs_diff(wanted))).cloned()
    }
}
