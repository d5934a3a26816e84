//! Compiles an expression to steps in postfix order, so that evaluation needs no recursion.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::scanner::{ExpressionScanner, deeper, is_word};
use super::{MetricSearch, MetricSelector, MetricSource, Outcome};
use crate::stat::MetricStatistic;

pub(super) type MathOperator = fn(f64, f64) -> f64;

/// Takes its operands from a stack, and pushes one value.
#[derive(Debug)]
pub(super) enum MathInstruction {
    Number(f64),
    /// One of [`KEYWORDS`].
    Keyword(&'static str),
    /// The data of the source with this index.
    Source(usize),
    /// The value of the query with this index.
    Query(usize),
    /// The `MetricStat` queries whose id contains this.
    Metrics(String),
    Binary(MathOperator),
    /// An array of this many operands.
    Array(usize),
    /// A function, and the number of its operands.
    Call(&'static str, usize),
}

/// The words that `FILL` and `SORT` take as operands.
const KEYWORDS: &str = "LINEAR REPEAT ASC DESC AVG MAX MIN SUM";
const FUNCTIONS: &str = "ABS AVG CEIL DATE DAY DIFF DIFF_TIME EPOCH FILL FLOOR HOUR IF MAX \
    METRIC_COUNT MIN MINUTE MONTH PERIOD RATE REMOVE_EMPTY RUNNING_SUM SLICE SORT SUM \
    TIME_SERIES YEAR";

/// The precedence of `^`. It binds tighter than a sign, and groups from the right.
const POWER: u8 = 6;
/// Each operator with its precedence. A symbol comes before its own prefix.
const OPERATORS: &[(&str, u8, MathOperator)] = &[
    ("OR", 1, |a, b| (a != 0.0 || b != 0.0).into()),
    ("||", 1, |a, b| (a != 0.0 || b != 0.0).into()),
    ("AND", 2, |a, b| (a != 0.0 && b != 0.0).into()),
    ("&&", 2, |a, b| (a != 0.0 && b != 0.0).into()),
    ("==", 3, |a, b| (a == b).into()),
    ("!=", 3, |a, b| (a != b).into()),
    ("<=", 3, |a, b| (a <= b).into()),
    (">=", 3, |a, b| (a >= b).into()),
    ("<", 3, |a, b| (a < b).into()),
    (">", 3, |a, b| (a > b).into()),
    ("+", 4, |a, b| a + b),
    ("-", 4, |a, b| a - b),
    ("*", 5, |a, b| a * b),
    ("/", 5, |a, b| a / b),
    ("^", POWER, f64::powf),
];

/// Compiles `text`, and adds its searches to `sources`. `ids` has the index of each query.
/// `period_seconds` applies to a search that names no period.
pub(super) fn compile(
    text: &str,
    ids: &BTreeMap<&str, usize>,
    period_seconds: Option<u32>,
    sources: &mut Vec<MetricSource>,
) -> Outcome<Vec<MathInstruction>> {
    let (text, steps) = (ExpressionScanner::new(text), Vec::new());
    let mut parser = Parser { text, ids, period_seconds, sources, steps };
    parser.expression(0, 0)?;
    parser.text.expect_end()?;
    Ok(parser.steps)
}

struct Parser<'a> {
    text: ExpressionScanner<'a>,
    ids: &'a BTreeMap<&'a str, usize>,
    period_seconds: Option<u32>,
    sources: &'a mut Vec<MetricSource>,
    steps: Vec<MathInstruction>,
}

impl Parser<'_> {
    /// Reads operands that are joined by operators of at least the precedence `min`.
    fn expression(&mut self, min: u8, depth: usize) -> Outcome<()> {
        let depth = deeper(depth)?;
        self.operand(depth)?;
        while let Some((_, precedence, operator)) =
            OPERATORS.iter().find(|(symbol, own, _)| *own >= min && self.text.eat(symbol))
        {
            self.expression(POWER.min(precedence + 1), depth)?;
            self.steps.push(MathInstruction::Binary(*operator));
        }
        Ok(())
    }

    fn operand(&mut self, depth: usize) -> Outcome<()> {
        let step = if self.text.eat("(") {
            self.expression(0, depth)?;
            return self.text.expect(")");
        } else if self.text.eat("-") {
            self.steps.push(MathInstruction::Number(0.0));
            self.expression(POWER, depth)?;
            MathInstruction::Binary(|a, b| a - b)
        } else if self.text.eat("[") {
            MathInstruction::Array(self.list("]", depth)?)
        } else if self.text.rest.starts_with(|c: char| c.is_ascii_digit() || c == '.') {
            MathInstruction::Number(self.number()?)
        } else {
            self.named(depth)?
        };
        self.steps.push(step);
        Ok(())
    }

    fn named(&mut self, depth: usize) -> Outcome<MathInstruction> {
        let name = self.text.take(is_word)?;
        match (name, self.text.eat("(")) {
            ("SELECT", _) => Err("Metrics Insights queries are not supported".into()),
            (_, false) => {
                let keyword =
                    KEYWORDS.split(' ').find(|known| *known == name).map(MathInstruction::Keyword);
                let step = keyword.or(self.ids.get(name).copied().map(MathInstruction::Query));
                step.ok_or_else(|| format!("No query has the id '{name}'"))
            }
            ("SEARCH", true) => self.search(),
            ("METRICS", true) if self.text.eat(")") => Ok(MathInstruction::Metrics(String::new())),
            ("METRICS", true) => {
                let part = self.text.quoted()?;
                self.text.expect(")").map(|()| MathInstruction::Metrics(part.to_owned()))
            }
            (_, true) => match FUNCTIONS.split(' ').find(|known| *known == name) {
                Some(function) => Ok(MathInstruction::Call(function, self.list(")", depth)?)),
                None => Err(format!("The function {name} is not supported")),
            },
        }
    }

    /// Reads one or more expressions and the closing bracket. Returns their number.
    fn list(&mut self, close: &str, depth: usize) -> Outcome<usize> {
        let mut count = 0;
        while count == 0 || self.text.eat(",") {
            self.expression(0, depth)?;
            count += 1;
        }
        self.text.expect(close).map(|()| count)
    }

    fn number<T: std::str::FromStr>(&mut self) -> Outcome<T> {
        let mut previous = ' ';
        let digits = self.text.take(|char| {
            let pair = (std::mem::replace(&mut previous, char), char);
            matches!(pair, (_, '0'..='9' | '.' | 'e' | 'E') | ('e' | 'E', '+' | '-'))
        })?;
        digits.parse().map_err(|_| format!("Invalid number '{digits}'"))
    }

    fn search(&mut self) -> Outcome<MathInstruction> {
        let search = MetricSearch::parse(self.text.quoted()?)?;
        self.text.expect(",")?;
        let name = self.text.quoted()?;
        let stat =
            MetricStatistic::parse(name).ok_or(format!("The statistic {name} is not supported"))?;
        let period_seconds = if self.text.eat(",") {
            self.number()?
        } else {
            self.period_seconds.ok_or("SEARCH needs a period")?
        };
        self.text.expect(")")?;
        let selector = MetricSelector::Search(Arc::new(search));
        self.sources.push(MetricSource { selector, stat, period_seconds, unit: None });
        Ok(MathInstruction::Source(self.sources.len() - 1))
    }
}
