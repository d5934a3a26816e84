//! Firehose's JQ against the real jq 1.6, on expressions and records from `jq/grammar.txt`.
//!
//! It calls the evaluator directly, because a stream for each expression would take many minutes.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;

use api::firehose::formats::OutputFormats;
use harness::TestLoad;
use node_formats::AllFormats;

use crate::tools::conda_program;

const SEED: u64 = 59;
const EXPRESSIONS: usize = 3_000;
/// Some expressions have no parentheses where jq needs them.
const ACCEPTED_MIN: usize = 2_950;
/// The others fail in both programs, mostly because of a wrong type.
const WITH_KEYS_MIN: usize = 2_300;
const RECORDS_PER_EXPRESSION: usize = 3;
/// jq takes long to start.
const BATCH: usize = 100;
/// Turns the results of a query into partition keys, or into null.
const TO_KEYS: &str = r#"def to_keys: .[0] | if . != null and all(.[]; type == "string" or
    type == "boolean" or (type == "number" and (isnan | not))) then map_values(tostring)
    else null end;"#;

type Keys = Option<BTreeMap<String, String>>;

struct Case {
    query: String,
    records: Vec<String>,
    keys: Vec<Keys>,
}

#[test]
fn generated_expressions_give_the_answers_of_jq_1_6() {
    TestLoad::Busy.reserve();
    let jq = conda_program("jq", "1.6", "jq");
    assert_eq!(Command::new(&jq).arg("--version").output().unwrap().stdout, b"jq-1.6\n");
    let mut grammar = Grammar::new();
    let (mut cases, mut unproven) = (Vec::new(), grammar.expressions());
    for _ in 0..EXPRESSIONS {
        let query = grammar.expand("Query", 3);
        let records: Vec<_> =
            (0..RECORDS_PER_EXPRESSION).map(|_| grammar.expand("Record", 9)).collect();
        let used = std::mem::take(&mut grammar.used);
        let Ok(program) = AllFormats.query(&query) else { continue };
        let results: Vec<_> = records.iter().map(|own| program.keys(own.as_bytes())).collect();
        // jq would crash, or take gigabytes.
        if results
            .iter()
            .any(|own| own.as_ref().is_err_and(|error| error.contains("too much work")))
        {
            continue;
        }
        if results.iter().any(Result::is_ok) {
            unproven.retain(|choice| !used.contains(choice));
        }
        cases.push(Case { query, records, keys: results.into_iter().map(Result::ok).collect() });
    }
    let differences: Vec<_> = cases.chunks(BATCH).flat_map(|own| differences(&jq, own)).collect();
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    let with_keys = cases.iter().filter(|case| case.keys.iter().any(Option::is_some)).count();
    println!("{} of {EXPRESSIONS} were compared, and {with_keys} gave keys", cases.len());
    assert!(cases.len() >= ACCEPTED_MIN && with_keys >= WITH_KEYS_MIN);
    assert!(unproven.is_empty(), "no expression with these parts gave keys: {unproven:?}");
}

fn differences(jq: &Path, cases: &[Case]) -> Vec<String> {
    // The arrays keep each `try` from catching the errors of what follows it.
    let queries = cases.iter().map(|Case { query, .. }| {
        format!("(range({RECORDS_PER_EXPRESSION}) | input | [try [{query}][0]] | to_keys)")
    });
    let program = TO_KEYS.to_owned() + &queries.collect::<Vec<_>>().join(",\n");
    let records = cases.iter().flat_map(|case| case.records.clone());
    let directory = tempfile::tempdir().unwrap();
    fs::write(directory.path().join("program"), program).unwrap();
    fs::write(directory.path().join("records"), records.collect::<String>()).unwrap();
    let mut command = Command::new("timeout");
    command.arg("120").arg(jq).args(["-nc", "-f", "program", "records"]);
    let output = command.env("TZ", "UTC").current_dir(directory.path()).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let mut answers = serde_json::Deserializer::from_slice(&output.stdout).into_iter::<Keys>();
    let mut differences = Vec::new();
    for Case { query, records, keys } in cases {
        for (record, actual) in records.iter().zip(keys) {
            let expected = answers.next().unwrap().unwrap();
            if *actual != expected {
                differences
                    .push(format!("{query}\n  on {record}\n  is {actual:?}, not {expected:?}"));
            }
        }
    }
    differences
}

/// A kind, and one of its templates.
type Choice = (&'static str, &'static str);

struct Grammar {
    kinds: BTreeMap<&'static str, Vec<&'static str>>,
    used: BTreeSet<Choice>,
    state: u64,
}

impl Grammar {
    fn new() -> Grammar {
        let mut kinds = BTreeMap::<_, Vec<_>>::new();
        let lines = include_str!("../jq/grammar.txt").lines().filter(|own| !own.starts_with('#'));
        for (kind, choices) in lines.filter_map(|line| line.split_once(": ")) {
            kinds.entry(kind).or_default().extend(choices.split("  "));
        }
        Grammar { kinds, used: BTreeSet::new(), state: SEED }
    }

    fn expressions(&self) -> BTreeSet<Choice> {
        let kinds = self.kinds.iter().filter(|(kind, _)| is_expression(kind));
        kinds.flat_map(|(kind, all)| all.iter().map(|own| (*kind, *own))).collect()
    }

    /// At depth 0, it takes only choices without a further expression.
    fn expand(&mut self, kind: &'static str, depth: usize) -> String {
        let is_leaf = |choice: &str| !choice.split('<').skip(1).any(is_expression);
        let mut choices = self.kinds[kind].clone();
        choices.retain(|choice| depth > 0 || is_leaf(choice));
        let choice = choices[self.below(choices.len())];
        self.used.insert((kind, choice));
        let mut parts = choice.split('<');
        let mut text = parts.next().unwrap().to_owned();
        for part in parts {
            let named = part.split_once('>').filter(|(name, _)| self.kinds.contains_key(name));
            let Some((name, rest)) = named else {
                text += &format!("<{part}");
                continue;
            };
            let (depth, luck) = (self.below(depth.max(1)).max(depth / 2), self.below(20));
            text += &match luck {
                _ if !is_expression(name) => self.expand(name, depth),
                0 => format!("({})", self.expand("any", depth)),
                1..=3 if kind != "Query" => self.expand(name, depth),
                _ => format!("({})", self.expand(name, depth)),
            };
            text += rest;
        }
        text
    }

    /// Knuth's linear congruential generator, so that no library's update changes the cases.
    fn below(&mut self, limit: usize) -> usize {
        self.state = self.state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (self.state >> 33) as usize % limit
    }
}

fn is_expression(kind: &str) -> bool {
    kind.starts_with(char::is_lowercase)
}
