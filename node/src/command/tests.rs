use clap::Command as Help;
use node_core::access::AccessMode;
use node_core::config::{AllowedOrigins, NodeConfig};

use super::*;
use crate::ServicesConfig;

const FLAGS_MAX: usize = 40;
const REQUIRED: &str =
    "node_id = 1\ndata_dir = 'data'\ninsecure_peers = true\naccess.auth = 'off'\n";

fn server(file: &str, flags: &[&str]) -> anyhow::Result<(NodeConfig, ServicesConfig)> {
    let directory = tempfile::tempdir()?;
    let path = directory.path().join("node.toml");
    std::fs::write(&path, format!("{REQUIRED}{file}"))?;
    let mut arguments = vec!["millrace".into(), "server".into(), "--config".into(), path.into()];
    arguments.extend(flags.iter().map(OsString::from));
    let MainCommand::Server(server) = Cli::load(&arguments)?.command else {
        panic!("not a server")
    };
    server.resolve(ConfigErrors::default())
}

fn help(command: &str, flag: &str) -> String {
    Cli::load(&["millrace", command, flag].map(OsString::from)).unwrap_err().to_string()
}

/// The flags that a help text lists.
fn flags(help: &str) -> Vec<&str> {
    let lines = help
        .lines()
        .filter_map(|line| line.strip_prefix("      --").or(line.strip_prefix("  -h, --")));
    lines.filter_map(|line| line.split([' ', '[']).next()).collect()
}

fn declared(command: &str) -> Help {
    Cli::command().find_subcommand(command).unwrap().clone()
}

#[test]
fn short_help_has_the_main_flags_and_long_help_has_all() {
    for (command, main) in
        [("server", crate::server::MAIN_FLAGS), ("dev", crate::dev::flags::MAIN_FLAGS)]
    {
        let (short, long) = (help(command, "-h"), help(command, "--help"));
        assert!(flags(&short).len() <= FLAGS_MAX, "{short}");
        assert!(short.contains("--help shows all"), "{short}");
        for flag in main {
            assert!(flags(&short).contains(flag), "no --{flag} in {short}");
        }
        for arg in declared(command).get_arguments().filter(|arg| !arg.is_hide_set()) {
            assert!(flags(&long).contains(&arg.get_long().unwrap()), "{arg:?}");
            assert!(arg.get_help_heading().is_some() && arg.is_hide_env_values_set(), "{arg:?}");
        }
    }
}

#[test]
fn help_lists_each_command_once_and_the_common_ones_first() {
    let help = Cli::load(&["millrace", "--help"].map(OsString::from)).unwrap_err().to_string();
    let (_, groups) = help.split_once("Common commands:\n").unwrap();
    let (groups, _) = groups.split_once("Options:").unwrap();
    let listed = groups.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    let mut listed = Vec::from_iter(listed);
    assert_eq!(listed[..3], ["dev", "env", "queue"]);
    let root = Cli::command();
    let mut all = Vec::from_iter(root.get_subcommands().map(Help::get_name));
    listed.sort_unstable();
    all.sort_unstable();
    assert_eq!(listed, all);
}

#[test]
fn only_commands_that_serve_offer_threads() {
    let load = |line: String| Cli::load(&Vec::from_iter(line.split(' ').map(OsString::from)));
    for (command, is_offered) in [
        ("dev", true),
        ("function run", true),
        ("function list", false),
        ("queue send orders hello", false),
        ("status", false),
    ] {
        let help = load(format!("millrace {command} --help")).unwrap_err().to_string();
        assert_eq!(help.contains("--worker-threads"), is_offered, "{help}");
        let cli = load(format!("millrace {command} --worker-threads 7")).unwrap();
        assert_eq!(cli.worker_threads, Some(7));
    }
}

#[test]
fn each_flag_of_server_has_a_variable_of_its_name() {
    for arg in declared("server").get_arguments() {
        let name = arg.get_long().unwrap().replace('-', "_").to_uppercase();
        assert_eq!(arg.get_env().unwrap(), format!("MILLRACE_{name}").as_str());
    }
}

#[test]
fn only_dev_is_open_by_default() {
    for (command, mode) in [("server", AccessMode::Enforce), ("dev", AccessMode::Off)] {
        assert_eq!(declared(command).get_matches_from([command]).get_one("auth"), Some(&mode));
    }
}

#[test]
fn flags_override_the_file_which_overrides_the_defaults() {
    let file = "replicas = 5\npartitions = 4\nrenumber = true\nawait_restore = true\n\
                advertise = 'host'\nseeds = ['a:1']\n[quotas]\nqueues = 7\ntopics = 8";
    let flags = ["--partitions=2", "--renumber=false", "--seeds=b:1,c:1", "--quota-topics=9"];
    let (config, _) = server(file, &flags).unwrap();
    assert_eq!((config.partitions.replicas, config.partitions.standard), (5, 2));
    assert_eq!((config.await_restore, config.renumber), (true, false));
    assert_eq!(config.seeds, ["b:1", "c:1"]);
    let quotas = config.limits.quotas;
    assert_eq!((quotas.queues, quotas.topics, quotas.tables), (7, 9, 2_500));
    assert_eq!(
        (config.listen.as_str(), config.http.origins),
        ("0.0.0.0:4566", AllowedOrigins::Auto)
    );
}

#[test]
fn values_of_the_file_are_taken_as_they_are() {
    let file = "cors_origins = ['a,b', 'c']\napi_tls_dir = ''\n[s3]\ndomain = ['s3.example.com']";
    let (config, services) = server(file, &[]).unwrap();
    assert_eq!(config.http.origins, AllowedOrigins::These(vec!["a,b".into(), "c".into()]));
    assert_eq!(config.http.tls.dir, None);
    assert_eq!(services.s3.domains, ["s3.example.com"]);
    let (config, _) = server("cors_origins = []", &[]).unwrap();
    assert_eq!(config.http.origins, AllowedOrigins::These(Vec::new()));
}

#[test]
fn errors_name_the_file_and_the_key_but_not_the_value() {
    for (file, reason) in [
        ("replicaz = 'secret'", "unknown key `replicaz`"),
        ("config = 'secret'", "unknown key `config`"),
        ("[tiers]\nurl = 'secret'", "unknown key `tiers`"),
        ("[tier]\nurls = 'secret'", "unknown key `tier.urls`"),
        ("smtp_url = 'secret'", "unknown key `smtp_url`; write `gateways.smtp_url`"),
        ("replicas = 'secret'", "invalid value for `replicas`: invalid digit"),
        ("max_polls = -1", "invalid value for `max_polls`"),
        ("join = 'secret'", "invalid value for `join`: expected true or false"),
        ("seeds = 'secret'", "invalid value for `seeds`: expected an array"),
        ("zone = ['secret']", "invalid value for `zone`: expected a string"),
        ("[gateways]\nsmtp_url = 'secret", "line 6: "),
    ] {
        let error = format!("{:#}", server(file, &[]).map(drop).unwrap_err());
        assert!(
            error.contains(&format!("node.toml is not a valid configuration: {reason}")),
            "{error}"
        );
        assert!(!error.contains("secret"), "{error}");
    }
}

#[test]
fn single_sign_on_needs_an_https_issuer_a_client_and_roles() {
    let file = "[sso]\nissuer = 'https://id.example/a'\nclient_id = 'console'\n\
                roles = ['arn:aws:iam::000000000000:role/viewer']";
    let (_, services) = server(file, &["--oidc-issuer=https://pods.example"]).unwrap();
    assert_eq!(services.admin.sso.unwrap().client_id, "console");
    let private = Vec::from_iter(services.sts.private_issuers.iter().map(|it| it.url.as_str()));
    assert_eq!(private, ["https://pods.example", "https://id.example/a"]);
    for (flag, reason) in [
        ("--sso-issuer=http://id.example", "--sso-issuer must be a URL"),
        ("--sso-issuer=https://id.example; script-src *", "--sso-issuer must be a URL"),
        ("--sso-issuer=https://*.example", "--sso-issuer must be a URL"),
        ("--sso-client-id=", "needs all of"),
        ("--sso-roles=arn:aws:iam::000000000000:user/a", "--sso-roles needs ARNs"),
    ] {
        let error = format!("{:#}", server(file, &[flag]).map(drop).unwrap_err());
        assert!(error.contains(reason), "{error}");
    }
}

#[test]
fn only_a_node_with_its_own_machine_takes_more_than_half_of_the_cpus() {
    let threads = |line: &str| {
        let cli = Cli::load(&Vec::from_iter(line.split(' ').map(OsString::from))).unwrap();
        [1, 2, 8].map(|cpus| cli.default_threads(cpus))
    };
    assert_eq!(threads("millrace server --seeds 10.0.0.1:4567"), [1, 1, 7]);
    assert_eq!(threads("millrace server --seeds 127.0.0.2:4567"), [1, 1, 4]);
    assert_eq!(threads("millrace dev"), [1, 1, 4]);
}

/// clap checks a subcommand only when it is used, and flags name each other by strings.
#[test]
fn all_commands_are_declared_consistently() {
    Cli::command().debug_assert();
}
