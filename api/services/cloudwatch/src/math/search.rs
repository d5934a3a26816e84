//! The first argument of `SEARCH`, as in "CloudWatch search expression syntax" of the user guide.

use std::collections::BTreeSet;

use super::scanner::{ExpressionScanner, deeper};
use super::{MetricKey, Outcome};

/// A condition on the namespace, name and dimensions of metrics.
#[derive(Debug)]
pub struct MetricSearch {
    /// A namespace, and the names of all dimensions.
    schema: Option<(String, BTreeSet<String>)>,
    term: Term,
    /// The length of the expression.
    bytes: usize,
}

#[derive(Debug)]
enum Term {
    Any(Vec<Term>),
    All(Vec<Term>),
    Not(Box<Term>),
    /// Limits a term to `Namespace`, `MetricName` or the value of a dimension.
    Property(String, Box<Term>),
    Exact(String),
    /// Consecutive tokens, in the form of [`tokens`].
    Partial(String),
}

impl MetricSearch {
    pub(super) fn parse(expression: &str) -> Outcome<MetricSearch> {
        let (text, mut schema) = (&mut ExpressionScanner::new(expression), None);
        if text.eat("{") {
            let (_, dimensions) = schema.insert((name(text)?, BTreeSet::new()));
            while text.eat(",") {
                dimensions.insert(name(text)?);
            }
            text.expect("}")?;
            text.eat(",");
        }
        let term = if schema.is_some() && text.rest.is_empty() {
            Term::All(Vec::new())
        } else {
            alternatives(text, 0)?
        };
        text.expect_end()?;
        Ok(MetricSearch { schema, term, bytes: expression.len() })
    }

    /// Whether the search finds this metric.
    pub fn matches(&self, metric: &MetricKey) -> bool {
        let fits = self.schema.as_ref().is_none_or(|(namespace, dimensions)| {
            *namespace == metric.namespace && metric.dimensions.keys().eq(dimensions)
        });
        fits && self.term.matches(metric, None)
    }

    /// An upper bound of the bytes that [`MetricSearch::matches`] compares.
    pub fn cost(&self, metric: &MetricKey) -> usize {
        self.bytes * metric.parts().map(String::len).sum::<usize>()
    }

    /// The namespace of all matches, if the search fixes it.
    pub fn namespace(&self) -> Option<&str> {
        let of_schema = self.schema.as_ref().map(|(namespace, _)| namespace.as_str());
        of_schema.or_else(|| self.term.required("Namespace"))
    }

    /// The metric name of all matches, if the search fixes it.
    pub fn metric_name(&self) -> Option<&str> {
        self.term.required("MetricName")
    }
}

impl Term {
    fn matches(&self, metric: &MetricKey, property: Option<&str>) -> bool {
        let has = |test: &dyn Fn(&String) -> bool| match property {
            None => metric.parts().any(test),
            Some("Namespace") => test(&metric.namespace),
            Some("MetricName") => test(&metric.name),
            Some(dimension) => metric.dimensions.get(dimension).is_some_and(test),
        };
        match self {
            Term::Any(terms) => terms.iter().any(|term| term.matches(metric, property)),
            Term::All(terms) => terms.iter().all(|term| term.matches(metric, property)),
            Term::Not(term) => !term.matches(metric, property),
            Term::Property(name, term) => term.matches(metric, Some(name)),
            Term::Exact(wanted) => has(&|part| part == wanted),
            Term::Partial(wanted) => has(&|part| {
                let own = tokens(part);
                // A whole name without its delimiters is a token too.
                own.contains(wanted) || own.replace(' ', "") == wanted.replace(' ', "")
            }),
        }
    }

    fn required(&self, property: &str) -> Option<&str> {
        match self {
            Term::Any(terms) if terms.len() == 1 => terms[0].required(property),
            Term::All(terms) => terms.iter().find_map(|term| term.required(property)),
            Term::Property(name, term) => match &**term {
                Term::Exact(value) if name == property => Some(value),
                _ => None,
            },
            _ => None,
        }
    }
}

fn alternatives(text: &mut ExpressionScanner<'_>, depth: usize) -> Outcome<Term> {
    let (mut any, mut all) = (Vec::new(), vec![term(text, depth)?]);
    while !text.rest.is_empty() && !text.rest.starts_with(')') {
        if !text.eat("AND") && text.eat("OR") {
            any.push(Term::All(std::mem::take(&mut all)));
        }
        all.push(term(text, depth)?);
    }
    any.push(Term::All(all));
    Ok(Term::Any(any))
}

fn term(text: &mut ExpressionScanner<'_>, depth: usize) -> Outcome<Term> {
    let depth = deeper(depth)?;
    if text.eat("NOT") {
        return Ok(Term::Not(Box::new(term(text, depth)?)));
    } else if text.eat("(") {
        let inner = alternatives(text, depth)?;
        return text.expect(")").map(|()| inner);
    } else if text.eat(":aws.AccountId") {
        return Err("Searches across accounts are not supported".into());
    }
    let is_exact = text.rest.starts_with('"');
    let name = name(text)?;
    Ok(if text.eat("=") {
        Term::Property(name, Box::new(term(text, depth)?))
    } else if is_exact {
        Term::Exact(name)
    } else {
        Term::Partial(tokens(&name))
    })
}

fn name(text: &mut ExpressionScanner<'_>) -> Outcome<String> {
    if !text.rest.starts_with('"') {
        let is_plain = |char: char| !char.is_whitespace() && !"{}(),=\"".contains(char);
        return text.take(is_plain).map(str::to_owned);
    }
    let mut chars = text.quoted()?.chars();
    let unescape = || chars.next().filter(|char| *char != '\\').or_else(|| chars.next());
    Ok(std::iter::from_fn(unescape).collect())
}

/// The tokens of a name in lower case and between spaces: `DLQSize-2` gives ` dlq size 2 `.
fn tokens(name: &str) -> String {
    let (mut tokens, mut previous) = (String::new(), ' ');
    let mut chars = name.chars().peekable();
    while let Some(char) = chars.next() {
        if char.is_alphanumeric() {
            let ends_capitals = chars.peek().is_some_and(|next| next.is_lowercase());
            if !previous.is_alphanumeric()
                || previous.is_numeric() != char.is_numeric()
                || (char.is_uppercase() && (previous.is_lowercase() || ends_capitals))
            {
                tokens.push(' ');
            }
            tokens.extend(char.to_lowercase());
        }
        previous = char;
    }
    tokens + " "
}
