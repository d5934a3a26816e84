//! Regular expressions: the part of Oniguruma's syntax that a matcher can run in linear time.
//!
//! The crate `regex` has another `$`, and its work cannot be charged to a budget. This matcher
//! backtracks in Oniguruma's order, but tries each fork only once at each position.

use std::collections::BTreeSet;
use std::iter::Peekable;
use std::ops::Range;
use std::str::Chars;
use std::sync::Arc;

use icu_properties::CodePointMapData;
use icu_properties::props::{GeneralCategory, GeneralCategoryGroup};

use super::value::{JqBudget, JqError, JqObject, JqResult, JqValue};

/// A counted repetition copies its steps.
const STEPS_MAX: usize = 1_024;
const DEPTH_MAX: usize = 16;
/// A fork or a saved position takes memory until the search ends.
const FORK_COST: usize = 12;

pub(super) struct JqRegex {
    steps: Vec<Step>,
    names: Vec<Arc<str>>,
}

/// Jumps are relative, so that steps can be copied.
#[derive(Clone)]
enum Step {
    Set {
        members: Arc<[Member]>,
        is_negated: bool,
    },
    /// The first way is preferred.
    Fork(isize, isize),
    Jump(isize),
    /// Records the position. Named group `n` has the slots `2n` and `2n + 1`.
    Save(usize),
    Start,
    End,
}

#[derive(Clone, Copy)]
enum Member {
    Range(char, char),
    /// The letter of `\d`, `\s` or `\w`. A capital negates it.
    Class(char),
}

enum Backtrack {
    Resume { step: usize, at: usize },
    Restore { slot: usize, to: Option<usize> },
}

impl JqRegex {
    /// Returns `None` if the pattern is malformed or unsupported.
    pub(super) fn new(pattern: &str) -> Option<JqRegex> {
        let mut compiler = Compiler { rest: pattern.chars().peekable(), names: Vec::new() };
        let (steps, _) = compiler.alternatives(0)?;
        compiler.rest.next().is_none().then_some(JqRegex { steps, names: compiler.names })
    }

    pub(super) fn capture(&self, text: &str, budget: &mut JqBudget) -> JqResult {
        let (range, slots) = self.find(text, budget)?.ok_or(JqError::Empty)?;
        let mut members = JqObject::new();
        // An empty match has no groups in jq 1.6.
        for (name, ends) in self.names.iter().zip(slots.chunks(2)).filter(|_| !range.is_empty()) {
            let group = ends[0].zip(ends[1]).and_then(|(start, end)| text.get(start..end));
            budget.spend(group.map_or(0, str::len), 1)?;
            members.insert(name.clone(), group.map_or(JqValue::Null, JqValue::string));
        }
        Ok(JqValue::Object(members.into()))
    }

    /// jq searches the rest as a new string. So `^` matches again, and an empty match at the start
    /// repeats forever: here it spends the budget.
    pub(super) fn replace(
        &self,
        mut rest: &str,
        new: &str,
        is_global: bool,
        budget: &mut JqBudget,
    ) -> JqResult {
        let mut text = String::new();
        while let Some((range, _)) = self.find(rest, budget)? {
            budget.spend(1, FORK_COST + new.len())?;
            text.extend([&rest[..range.start], new]);
            rest = &rest[range.end..];
            if rest.is_empty() || !is_global {
                break;
            }
        }
        Ok(JqValue::string(text + rest))
    }

    /// The first match, and the ends of its named groups.
    pub(super) fn find(&self, text: &str, budget: &mut JqBudget) -> JqResult<Option<Match>> {
        budget.spend(self.names.len(), FORK_COST)?;
        let (mut slots, mut tried) = (vec![None; 2 * self.names.len()], BTreeSet::new());
        let mut stack = Vec::new();
        for start in (0..=text.len()).filter(|start| text.is_char_boundary(*start)) {
            stack.push(Backtrack::Resume { step: 0, at: start });
            while let Some(backtrack) = stack.pop() {
                let (mut step, mut at) = match backtrack {
                    Backtrack::Resume { step, at } => (step, at),
                    Backtrack::Restore { slot, to } => {
                        slots[slot] = to;
                        continue;
                    }
                };
                loop {
                    let Some(current) = self.steps.get(step) else {
                        return Ok(Some((start..at, slots)));
                    };
                    budget.spend(1, current.cost())?;
                    let mut distance = 1;
                    match *current {
                        Step::Set { ref members, is_negated } => {
                            let is_in = |own: &char| members.iter().any(|set| set.has(*own));
                            match text[at..].chars().next().filter(|own| is_in(own) != is_negated) {
                                Some(letter) => at += letter.len_utf8(),
                                None => break,
                            }
                        }
                        Step::Fork(first, second) if tried.insert((step as u32, at as u32)) => {
                            let step = step.wrapping_add_signed(second);
                            stack.push(Backtrack::Resume { step, at });
                            distance = first;
                        }
                        Step::Jump(own) => distance = own,
                        Step::Save(slot) => {
                            stack.push(Backtrack::Restore { slot, to: slots[slot].replace(at) });
                        }
                        Step::Start if at == 0 => {}
                        Step::End if matches!(&text[at..], "" | "\n") => {}
                        Step::Fork(..) | Step::Start | Step::End => break,
                    }
                    step = step.wrapping_add_signed(distance);
                }
            }
        }
        Ok(None)
    }
}

type Match = (Range<usize>, Vec<Option<usize>>);

impl Step {
    fn cost(&self) -> usize {
        match self {
            Step::Set { members, .. } => members.len(),
            Step::Fork(..) | Step::Save(_) => FORK_COST,
            _ => 1,
        }
    }
}

impl Member {
    fn has(self, letter: char) -> bool {
        let class = match self {
            Member::Range(first, last) => return (first..=last).contains(&letter),
            Member::Class(class) => class,
        };
        let category = CodePointMapData::<GeneralCategory>::new().get(letter);
        let is_digit = category == GeneralCategory::DecimalNumber;
        let is_in = match class {
            'd' | 'D' => is_digit,
            's' | 'S' => letter.is_whitespace(),
            _ => {
                letter.is_alphabetic()
                    || is_digit
                    || GeneralCategoryGroup::Mark.contains(category)
                    || category == GeneralCategory::ConnectorPunctuation
            }
        };
        is_in == class.is_ascii_lowercase()
    }
}

struct Compiler<'a> {
    rest: Peekable<Chars<'a>>,
    names: Vec<Arc<str>>,
}

/// Steps, and whether they can match the empty string.
type Piece = (Vec<Step>, bool);

impl Compiler<'_> {
    fn alternatives(&mut self, depth: usize) -> Option<Piece> {
        let (mut steps, mut can_be_empty) = self.sequence(depth)?;
        while self.take('|') {
            let (next, is_empty) = self.sequence(depth)?;
            steps.insert(0, Step::Fork(1, steps.len() as isize + 2));
            steps.push(Step::Jump(next.len() as isize + 1));
            steps.extend(next);
            can_be_empty |= is_empty;
            (steps.len() <= STEPS_MAX).then_some(())?;
        }
        Some((steps, can_be_empty))
    }

    fn sequence(&mut self, depth: usize) -> Option<Piece> {
        let (mut steps, mut can_be_empty) = (Vec::new(), true);
        while let Some(first) = self.rest.next_if(|letter| !"|)".contains(*letter)) {
            let atom = self.atom(first, depth)?;
            let (next, is_empty) = self.repetition(atom)?;
            steps.extend(next);
            can_be_empty &= is_empty;
            (steps.len() <= STEPS_MAX).then_some(())?;
        }
        Some((steps, can_be_empty))
    }

    fn atom(&mut self, first: char, depth: usize) -> Option<Piece> {
        let single = |letter| Member::Range(letter, letter);
        let (members, is_negated) = match first {
            '^' => return Some((vec![Step::Start], true)),
            '$' => return Some((vec![Step::End], true)),
            '(' => return self.group(depth + 1),
            '*' | '+' | '?' | '{' => return None,
            '.' => (vec![single('\n')], true),
            '[' => self.set()?,
            _ => match self.member(first)? {
                // Outside brackets, Oniguruma counts these as letters.
                Member::Class(class @ ('w' | 'W')) => {
                    let members = "²³¹¼½¾".chars().map(single).chain([Member::Class('w')]);
                    (members.collect(), class == 'W')
                }
                member => (vec![member], false),
            },
        };
        Some((vec![Step::Set { members: members.into(), is_negated }], false))
    }

    fn group(&mut self, depth: usize) -> Option<Piece> {
        (depth <= DEPTH_MAX).then_some(())?;
        let mut slot = None;
        if self.take('?') && !self.take(':') {
            self.take('<').then_some(())?;
            let name = self.run(|letter| letter.is_ascii_alphanumeric() || *letter == '_');
            name.chars().next().filter(|first| !first.is_ascii_digit() && self.take('>'))?;
            slot = Some(2 * self.names.len());
            self.names.push(name.into());
        }
        let (mut steps, can_be_empty) = self.alternatives(depth)?;
        if let Some(slot) = slot {
            steps.insert(0, Step::Save(slot));
            steps.push(Step::Save(slot + 1));
        }
        self.take(')').then_some((steps, can_be_empty))
    }

    fn set(&mut self) -> Option<(Vec<Member>, bool)> {
        let (mut members, is_negated) = (Vec::new(), self.take('^'));
        while members.is_empty() || !self.take(']') {
            let first = self.rest.next().filter(|letter| !"[]".contains(*letter))?;
            let mut member = self.member(first)?;
            let mut ahead = self.rest.clone();
            if ahead.next() == Some('-') && ahead.next() != Some(']') {
                let last = self.rest.nth(1).filter(|letter| *letter != '[')?;
                member = match (member, self.member(last)?) {
                    (Member::Range(a, _), Member::Range(b, _)) if a <= b => Member::Range(a, b),
                    _ => return None,
                };
            }
            members.push(member);
        }
        Some((members, is_negated))
    }

    fn member(&mut self, first: char) -> Option<Member> {
        let letter = match (first, self.rest.next_if(|_| first == '\\')) {
            (_, Some(class @ ('d' | 'D' | 's' | 'S' | 'w' | 'W'))) => {
                return Some(Member::Class(class));
            }
            (_, Some('n')) => '\n',
            (_, Some('r')) => '\r',
            (_, Some('t')) => '\t',
            (_, Some(letter)) if letter.is_ascii_punctuation() || letter == ' ' => letter,
            ('\\', _) => return None,
            _ => first,
        };
        Some(Member::Range(letter, letter))
    }

    fn repetition(&mut self, (atom, can_be_empty): Piece) -> Option<Piece> {
        let (min, max) = match self.rest.next_if(|letter| "*+?{".contains(*letter)) {
            None => return Some((atom, can_be_empty)),
            Some('*') => (0, None),
            Some('+') => (1, None),
            Some('?') => (0, Some(1)),
            Some(_) => {
                let min: u16 = self.run(char::is_ascii_digit).parse().ok()?;
                let max =
                    if self.take(',') { self.run(char::is_ascii_digit) } else { min.to_string() };
                let max = if max.is_empty() { None } else { Some(max.parse::<u16>().ok()?.into()) };
                self.take('}').then_some((usize::from(min), max))?
            }
        };
        // Oniguruma has rules of its own for a loop that consumes nothing.
        let copies = max.unwrap_or(min + 1);
        if can_be_empty || copies < min.max(1) || copies * atom.len() > STEPS_MAX {
            return None;
        }
        let is_lazy = self.take('?');
        let fork = |skip| if is_lazy { Step::Fork(skip, 1) } else { Step::Fork(1, skip) };
        let mut steps: Vec<_> = atom.iter().cycle().take(min * atom.len()).cloned().collect();
        let length = atom.len() as isize + 1;
        for left in (1..=copies - min).rev() {
            steps.push(fork(left as isize * length + isize::from(max.is_none())));
            steps.extend_from_slice(&atom);
        }
        steps.extend(max.is_none().then_some(Step::Jump(-length)));
        Some((steps, min == 0))
    }

    fn run(&mut self, is_part: impl Fn(&char) -> bool) -> String {
        std::iter::from_fn(|| self.rest.next_if(&is_part)).collect()
    }

    fn take(&mut self, symbol: char) -> bool {
        self.rest.next_if_eq(&symbol).is_some()
    }
}
