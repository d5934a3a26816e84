//! The commands for queues and other resources, and the examples in `--help`.

use clap::{Command, CommandFactory};
use harness::{Dev, PortBlock, TestLoad, root};
use node::command::Cli;

use crate::tools::venv;

#[test]
fn drills_and_every_command() {
    TestLoad::Busy.reserve();
    let (ports, directory) = (PortBlock::reserve().unwrap(), tempfile::tempdir().unwrap());
    std::fs::write(directory.path().join("root"), [root::ACCESS_KEY_ID, root::SECRET].join(":"))
        .unwrap();
    let flags = [
        "--auth=enforce",
        "--root-credentials-file=root",
        "--scaling-template=workers=processes",
        "--no-runner",
    ];
    let (dev, _) = Dev::start(directory.path(), ports.address(0).port(), &flags);
    for name in ["cli/commands.py", "cli/sql.py"] {
        let mut script = venv::script(name);
        root::sign_in(&mut script)
            .env("MILLRACE_BINARY", harness::millrace_command().get_program())
            .arg(format!("http://{}", ports.address(0)));
        assert!(script.status().unwrap().success());
    }
    dev.stop();
}

#[test]
fn every_help_has_examples_that_parse() {
    check_examples(&node_cli::help::with_examples(Cli::command()), &mut Cli::command());
}

fn check_examples(command: &Command, parser: &mut Command) {
    let help = command.get_after_help().unwrap().to_string().replace("\\\n", "");
    let section = help.split("\n\n").next().unwrap();
    let examples = Vec::from_iter(section.split("\n  millrace ").skip(1));
    assert!(!examples.is_empty(), "{command} has no example in examples.txt");
    for example in examples {
        // Every second part is in quotes.
        let quote = example.chars().find(|c| ['\'', '"'].contains(c));
        let words = example.split(quote.unwrap_or('"')).enumerate().flat_map(|(index, part)| {
            match index % 2 {
                0 => part.split_whitespace().collect(),
                _ => vec![part],
            }
        });
        let words = ["millrace"].into_iter().chain(words.take_while(|word| *word != ">"));
        if let Err(error) = parser.try_get_matches_from_mut(words) {
            panic!("{example}: {error}");
        }
    }
    command.get_subcommands().for_each(|it| check_examples(it, parser));
}
