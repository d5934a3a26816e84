//! The command and the variables of a function's process, with AWS's search paths and heap sizes.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use api_lambda::runner::{ProcessEnvironment, family};
use api_lambda::runtimes::version;
use tokio::process::Command;

use super::InstalledRuntimes;
use super::interpreter::clean_command;
use super::language::{JAVA_LIBRARY, RuntimeLanguage};
use crate::failure::ProcessFailure;
use crate::frames::WITH_CHANNEL;

const PYTHON_BOOTSTRAP: &str = include_str!("../../runtimes/python/bootstrap.py");
const JAVA_CLIENT: &str = "com.amazonaws.services.lambda.runtime.api.client";

/// The directories of a process, by the paths that it sees.
pub(crate) struct ProcessDirectories<'a> {
    pub(crate) task: &'a Path,
    /// `None` if the function has no layers.
    pub(crate) layers: Option<&'a Path>,
    pub(crate) tmp: &'a Path,
    /// The task's directory as the runner sees it.
    pub(crate) task_on_host: &'a Path,
}

/// How to start a process in its task's directory.
#[derive(Default)]
pub(crate) struct ProcessLaunch {
    pub(crate) program: PathBuf,
    pub(crate) arguments: Vec<String>,
    /// They replace all of the runner's.
    pub(crate) variables: BTreeMap<String, String>,
    /// The host's directories and files that the process must see at the same paths.
    pub(crate) directories: Vec<PathBuf>,
}

impl InstalledRuntimes {
    pub(crate) fn launch(
        &self,
        function: &ProcessEnvironment,
        at: &ProcessDirectories,
    ) -> Result<ProcessLaunch, ProcessFailure> {
        let mut launch =
            ProcessLaunch { variables: function.variables.clone(), ..ProcessLaunch::default() };
        let mut path = std::env::var("PATH").unwrap_or_else(|_| "/usr/bin:/bin".to_owned());
        // A function may start any of the interpreters, as a `bootstrap` in Python does.
        let usable = self.usable.lock().clone();
        launch.directories.extend(usable.iter().flat_map(|it| it.paths.iter().cloned()));
        let mut libraries = Vec::new();
        if family(&function.runtime) == "provided" {
            let has_own = at.task_on_host.join("bootstrap").exists();
            launch.program = at.layers.filter(|_| !has_own).unwrap_or(at.task).join("bootstrap");
        } else {
            let missing =
                || ProcessFailure::Runner(format!("{} is not installed", function.runtime));
            let interpreter = self.choose(&function.runtime).ok_or_else(missing)?;
            let own = interpreter.language.directory(&self.home, interpreter.version);
            let own_text = text(&own);
            match interpreter.language {
                RuntimeLanguage::Python => launch.python(function, at, &own_text),
                RuntimeLanguage::Nodejs => launch.node(function, at, &own_text),
                RuntimeLanguage::Java => launch.java(function, at, &own_text, interpreter.version),
            }
            launch.variables.insert("LAMBDA_RUNTIME_DIR".to_owned(), own_text);
            launch.directories.extend(own.exists().then_some(own));
            path = format!("{}:{path}", text(interpreter.program.parent().unwrap_or(at.task)));
            // As on AWS, a function's libraries do not replace the system's. An interpreter outside
            // /usr may have its own libraries, which the system's must not replace either.
            if interpreter.program.starts_with("/usr") {
                let debian = format!("/usr/lib/{}-linux-gnu", std::env::consts::ARCH);
                libraries.push(format!("/usr/local/lib:{debian}:/usr/lib64:/usr/lib"));
            }
            // As on AWS, only the managed runtimes have the channel for log frames.
            let mut words = Vec::from_iter(WITH_CHANNEL.map(str::to_owned));
            let wrapper = function.variables.get("AWS_LAMBDA_EXEC_WRAPPER");
            words.extend(wrapper.filter(|path| !path.is_empty()).cloned());
            words.push(text(&interpreter.program));
            words.append(&mut launch.arguments);
            launch.program = PathBuf::from(words.remove(0));
            launch.arguments = words;
        }
        launch.directories.sort();
        launch.directories.dedup();
        libraries.push(format!("{0}:{0}/lib", at.task.display()));
        libraries.extend(at.in_layers("lib"));
        launch.suggest("LD_LIBRARY_PATH", &libraries.join(":"));
        launch.set_variables(function, at, path);
        Ok(launch)
    }
}

impl ProcessLaunch {
    pub(crate) fn command(&self, task: &Path, user: Option<u32>) -> Command {
        let mut command = clean_command(&self.program, user);
        command.args(&self.arguments).envs(&self.variables).current_dir(task);
        command
    }

    /// Sets a variable, unless the function has its own value.
    pub(crate) fn suggest(&mut self, name: &str, value: &str) {
        self.variables.entry(name.to_owned()).or_insert_with(|| value.to_owned());
    }

    fn python(&mut self, function: &ProcessEnvironment, at: &ProcessDirectories, own: &str) {
        self.suggest("PYTHONPATH", own);
        self.arguments.extend(["-B", "-u", "-c", PYTHON_BOOTSTRAP].map(str::to_owned));
        self.arguments
            .extend(at.in_layers(&format!("python/lib/{}/site-packages", function.runtime)));
        self.arguments.extend(at.in_layers("python"));
    }

    fn node(&mut self, function: &ProcessEnvironment, at: &ProcessDirectories, own: &str) {
        let major = version(&function.runtime).unwrap_or_default();
        let mut path = Vec::from_iter(at.in_layers(&format!("nodejs/node{major}/node_modules")));
        path.extend(at.in_layers("nodejs/node_modules"));
        path.extend([format!("{own}/node_modules"), text(at.task)]);
        self.suggest("NODE_PATH", &path.join(":"));
        // As on AWS, a tenth of the memory is for new objects.
        let young_mb = function.memory_mb / 10;
        self.arguments = vec![
            "--expose-gc".to_owned(),
            "--max-http-header-size=81920".to_owned(),
            format!("--max-semi-space-size={}", young_mb / 2),
            format!("--max-old-space-size={}", function.memory_mb - young_mb),
            format!("{own}/index.mjs"),
        ];
    }

    fn java(
        &mut self,
        function: &ProcessEnvironment,
        at: &ProcessDirectories,
        own: &str,
        major: u32,
    ) {
        // The command line would override the function's own choice.
        let chosen = function.variables.get("JAVA_TOOL_OPTIONS").map_or("", String::as_str);
        let heap = format!("-Xmx{}m", function.memory_mb * 85 / 100);
        for (default, prefix, suffix) in [
            (heap.as_str(), "-Xmx", ""),
            ("-XX:+UseSerialGC", "-XX:+Use", "GC"),
            ("-XX:TieredStopAtLevel=1", "-XX:TieredStopAtLevel", ""),
        ] {
            if !chosen.split(' ').any(|it| it.starts_with(prefix) && it.ends_with(suffix)) {
                self.arguments.push(default.to_owned());
            }
        }
        if major >= 24 {
            // Without these, each start logs warnings about AWS's client.
            self.arguments.push("--enable-native-access=ALL-UNNAMED".to_owned());
            self.arguments.push("--sun-misc-unsafe-memory-access=allow".to_owned());
        }
        let mut classes = format!("{own}/*");
        // The client looks for layers only in /opt. Other places need the class path.
        if let Some(layers) = at.layers.filter(|layers| *layers != Path::new("/opt")) {
            let (task, layers) = (at.task.display(), layers.display());
            classes = format!("{classes}:{task}:{task}/lib/*:{layers}/java/lib/*");
        }
        self.arguments.extend([
            "-XX:-UsePerfData".to_owned(),
            // The client opens its log channel and sets the trace's variable by reflection.
            "--add-opens=java.base/java.io=ALL-UNNAMED".to_owned(),
            "--add-opens=java.base/java.util=ALL-UNNAMED".to_owned(),
            format!("-Djava.io.tmpdir={}", at.tmp.display()),
            format!("-D{JAVA_CLIENT}.runtimeapi.NativeClient.JNI={own}/{JAVA_LIBRARY}"),
            format!("--class-path={classes}"),
            format!("{JAVA_CLIENT}.AWSLambda"),
            function.handler.clone(),
        ]);
    }

    /// Sets AWS's defaults and its reserved variables.
    fn set_variables(
        &mut self,
        function: &ProcessEnvironment,
        at: &ProcessDirectories,
        path: String,
    ) {
        let (task, tmp) = (text(at.task), text(at.tmp));
        let programs = Vec::from_iter([path].into_iter().chain(at.in_layers("bin")));
        self.suggest("PATH", &programs.join(":"));
        self.suggest("HOME", &tmp);
        self.suggest("TMPDIR", &tmp);
        self.suggest("LANG", "C.UTF-8");
        self.suggest("TZ", ":UTC");
        let mut set = |name: &str, value: &str| {
            self.variables.insert(name.to_owned(), value.to_owned());
        };
        set("_HANDLER", &function.handler);
        set("LAMBDA_TASK_ROOT", &task);
        set("AWS_REGION", &function.region);
        set("AWS_DEFAULT_REGION", &function.region);
        set("AWS_EXECUTION_ENV", &format!("AWS_Lambda_{}", function.runtime));
        set("AWS_LAMBDA_INITIALIZATION_TYPE", "on-demand");
        set("AWS_LAMBDA_FUNCTION_NAME", &function.name);
        set("AWS_LAMBDA_FUNCTION_VERSION", &function.version);
        set("AWS_LAMBDA_FUNCTION_MEMORY_SIZE", &function.memory_mb.to_string());
        set("AWS_LAMBDA_LOG_GROUP_NAME", &function.log_group);
        set("AWS_ACCESS_KEY_ID", &function.credentials.access_key_id);
        set("AWS_SECRET_ACCESS_KEY", &function.credentials.secret);
        set("AWS_SESSION_TOKEN", &function.credentials.token);
        if let Some(levels) = &function.json_logs {
            set("AWS_LAMBDA_LOG_FORMAT", "JSON");
            set("AWS_LAMBDA_LOG_LEVEL", &levels.application);
        }
    }
}

impl ProcessDirectories<'_> {
    fn in_layers(&self, path: &str) -> Option<String> {
        self.layers.map(|layers| text(&layers.join(path)))
    }
}

fn text(path: &Path) -> String {
    path.display().to_string()
}
