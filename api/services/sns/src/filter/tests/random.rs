//! Random policies and messages, judged by the matcher and by the plain interpreter.

use api_sqs::message_attributes::MessageAttribute;
use serde_json::{Map, Value, json};

use super::{attribute, interpreter};
use crate::filter::{FilterInput, FilterMatcher, FilterPolicy, FilterScope};

#[path = "../../../../../tests/common/test_rng.rs"]
mod test_rng;

use test_rng::TestRng;

const ROUNDS: usize = 100;
const KEYS: [&str; 4] = ["a", "b", "c", "b.c"];
const TEXTS: [&str; 9] = ["", "a", "A", "ab", "aB", "ba", "1", "10.0.0.1", "10.0.1.1"];
const PATTERNS: [&str; 6] = ["*", "a*", "*a", "*a*", "a*b", "*b*a*"];

impl TestRng {
    fn pick<'a>(&mut self, texts: &[&'a str]) -> &'a str {
        texts[self.below(texts.len())]
    }

    fn number(&mut self) -> Value {
        [json!(-1), json!(0), json!(1), json!(1.0), json!(1.5), json!(2)][self.below(6)].clone()
    }

    fn scalar(&mut self) -> Value {
        match self.below(6) {
            0 => Value::Null,
            1 => self.number(),
            2 => json!(self.below(2) == 0),
            _ => self.pick(&TEXTS).into(),
        }
    }

    fn list(&mut self, make: impl Fn(&mut TestRng) -> Value) -> Value {
        let length = 1 + self.below(3);
        (0..length).map(|_| make(self)).collect()
    }

    /// A member of a message: mostly a value, sometimes an object or a list.
    fn member(&mut self, depth: usize) -> Value {
        match self.below(6) {
            0 => {
                let length = self.below(4);
                (0..length).map(|_| self.member(depth + 1)).collect()
            }
            1 | 2 if depth < 4 => self.message(depth + 1),
            _ => self.scalar(),
        }
    }

    fn message(&mut self, depth: usize) -> Value {
        let length = self.below(4);
        let member = |_| (self.pick(&KEYS).to_owned(), self.member(depth));
        (0..length).map(member).collect::<Map<_, _>>().into()
    }

    /// One element of a key's array.
    fn wanted(&mut self) -> Value {
        let text = self.pick(&TEXTS);
        match self.below(16) {
            0 => json!({"exists": true}),
            1 | 2 => json!({"exists": false}),
            3 => json!({"prefix": text}),
            4 => json!({"suffix": {"equals-ignore-case": text}}),
            5 => json!({"equals-ignore-case": text}),
            6 => json!({"wildcard": self.pick(&PATTERNS)}),
            7 => json!({"numeric": [self.pick(&["=", "<", "<=", ">", ">="]), self.number()]}),
            8 => json!({"numeric": [">", -1, self.pick(&["<", "<="]), 1.5]}),
            9 => json!({"cidr": "10.0.0.0/24"}),
            10 => json!({"anything-but": self.list(|random| random.pick(&TEXTS).into())}),
            11 => json!({"anything-but": self.list(TestRng::number)}),
            12 => {
                let operator = self.pick(&["prefix", "suffix", "equals-ignore-case", "wildcard"]);
                let texts = self.list(|random| random.pick(&["a", "B"]).into());
                json!({"anything-but": {operator: texts}})
            }
            _ => self.scalar(),
        }
    }

    fn policy(&mut self, depth: usize, depth_max: usize) -> Value {
        let mut policy = Map::new();
        for _ in 0..=self.below(3) {
            let member = match self.below(5) {
                0 if depth < depth_max => self.policy(depth + 1, depth_max),
                _ => self.list(TestRng::wanted),
            };
            policy.insert(self.pick(&KEYS).to_owned(), member);
        }
        if depth < 3 && self.below(4) == 0 {
            let objects = [self.policy(depth + 1, depth_max), self.policy(depth + 1, depth_max)];
            policy.insert("$or".to_owned(), json!(objects));
        }
        policy.into()
    }

    /// Policies that AWS takes: those beyond its limits are passed over.
    fn policies(&mut self, scope: FilterScope) -> Vec<(Value, FilterPolicy)> {
        let depth_max = if scope == FilterScope::MessageBody { 2 } else { 0 };
        let mut policies = Vec::new();
        while policies.len() < 20 {
            let policy = self.policy(0, depth_max);
            match FilterPolicy::parse(&policy.to_string(), scope) {
                Ok(parsed) => policies.push((policy, parsed)),
                Err(error) => {
                    let error = error.to_string();
                    let is_limit =
                        ["complex", "more than 5 keys"].iter().any(|s| error.contains(s));
                    assert!(is_limit, "{policy}: {error}");
                }
            }
        }
        policies
    }
}

/// Compares the matcher with the interpreter, which takes attributes as a JSON object. Returns how
/// many policies match.
fn check(
    policies: &[(Value, FilterPolicy)],
    message: &Value,
    attributes: &[MessageAttribute],
) -> usize {
    let matcher = FilterMatcher::new(policies.iter().map(|(_, parsed)| parsed).enumerate());
    let body = message.to_string();
    let filtered = matcher.filter(&FilterInput { attributes, body: body.as_bytes() });
    for (number, (policy, _)) in policies.iter().enumerate() {
        let expected = interpreter::matches(policy, message);
        let found = filtered.matching.contains(&number);
        assert_eq!(found, expected, "{policy} and {message}");
    }
    let unmatched = filtered.unmatched.values().sum::<usize>();
    assert_eq!(filtered.matching.len() + unmatched, policies.len());
    assert!(filtered.matching.is_sorted());
    filtered.matching.len()
}

#[test]
fn bodies_match_as_documented() {
    let mut random = TestRng(1);
    let mut matching = 0;
    for _ in 0..ROUNDS {
        let policies = random.policies(FilterScope::MessageBody);
        for _ in 0..20 {
            matching += check(&policies, &random.message(0), &[]);
        }
    }
    assert!(matching > ROUNDS * 20, "only {matching} matches say little");
}

#[test]
fn attributes_match_as_documented() {
    let mut random = TestRng(2);
    let mut matching = 0;
    for _ in 0..ROUNDS {
        let policies = random.policies(FilterScope::MessageAttributes);
        for _ in 0..20 {
            // One that no policy names, because a message without attributes matches none.
            let mut message = Map::from_iter([("other".to_owned(), json!("x"))]);
            for _ in 0..random.below(4) {
                let value = match random.below(3) {
                    0 => random.list(TestRng::scalar),
                    1 => random.number(),
                    _ => random.pick(&TEXTS).into(),
                };
                message.insert(random.pick(&KEYS).to_owned(), value);
            }
            let attributes = message.iter().map(|(name, value)| match value {
                Value::String(text) => attribute(name, "String", text),
                Value::Number(number) => attribute(name, "Number", &number.to_string()),
                _ => attribute(name, "String.Array", &value.to_string()),
            });
            let attributes = attributes.collect::<Vec<_>>();
            matching += check(&policies, &message.into(), &attributes);
        }
    }
    assert!(matching > ROUNDS * 20, "only {matching} matches say little");
}
