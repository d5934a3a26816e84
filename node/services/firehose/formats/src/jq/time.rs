//! Dates, as jq 1.6 gets them from glibc in UTC.
//!
//! A date is an array of eight numbers. They need not be in range: `strptime("%Y")` leaves the day
//! at 0, and `strftime` prints that. So chrono's formats cannot do this work.

use chrono::{Datelike, NaiveDate};

use super::value::{JqError, JqResult, JqValue, c_string, truncate};

pub(super) const ISO_8601: &str = "%Y-%m-%dT%H:%M:%SZ";
const SHORTHANDS: [(char, &str); 5] =
    [('F', "%Y-%m-%d"), ('T', "%H:%M:%S"), ('D', "%m/%d/%y"), ('R', "%H:%M"), ('h', "%b")];
const MONTHS: &str =
    "January February March April May June July August September October November December";
const WEEKDAYS: &str = "Sunday Monday Tuesday Wednesday Thursday Friday Saturday";
/// The calendar repeats after 400 years.
const CYCLE_DAYS: i64 = 146_097;

const YEAR: usize = 0;
/// Months, weekdays and days of the year count from 0.
const MONTH: usize = 1;
const DAY: usize = 2;
const HOUR: usize = 3;
const MINUTE: usize = 4;
const SECOND: usize = 5;
const WEEKDAY: usize = 6;
const YEARDAY: usize = 7;

type Fields = [i64; 8];

#[derive(Clone, Copy)]
enum Item {
    Text(char),
    Directive(char),
    /// A directive with the flag `-`.
    Unpadded(char),
}

fn items(format: &str) -> Vec<Item> {
    let (mut all, mut letters) = (Vec::new(), format.chars().peekable());
    while let Some(letter) = letters.next() {
        if letter != '%' || letters.next_if_eq(&'%').is_some() {
            all.push(Item::Text(letter));
        } else if letters.next_if_eq(&'-').is_some() {
            all.push(Item::Unpadded(letters.next().unwrap_or(' ')));
        } else {
            let letter = letters.next().unwrap_or(' ');
            let shorthand = SHORTHANDS.iter().find(|(own, _)| *own == letter);
            all.extend(shorthand.map_or(vec![Item::Directive(letter)], |(_, long)| items(long)));
        }
    }
    all
}

/// The first part of a format that `strptime` or `strftime` does not support.
pub(super) fn unsupported(format: &str, is_parsed: bool) -> Option<String> {
    let (known, unpadded) = if is_parsed {
        ("YymdeHIMSpaAbBsZz", "")
    } else {
        ("YymdeHIMSpaAbBsZzjuwUWVG", "ymdeHIMSjUWV")
    };
    let items = items(format);
    let directives = items.iter().filter(|item| !matches!(item, Item::Text(_))).count();
    items.into_iter().find_map(|item| match item {
        Item::Directive('s') if is_parsed && directives > 1 => {
            Some("%s with other fields".to_owned())
        }
        Item::Text('\0') => Some("NUL".to_owned()),
        Item::Directive(letter) if !known.contains(letter) => Some(format!("%{letter}")),
        Item::Unpadded(letter) if !unpadded.contains(letter) => Some(format!("%-{letter}")),
        _ => None,
    })
}

pub(super) fn gmtime(seconds: f64) -> JqResult {
    let mut numbers = fields_at(truncate(seconds, 64))?.map(|field| field as f64);
    numbers[SECOND] += seconds - seconds.floor();
    Ok(JqValue::array(numbers.map(JqValue::Number)))
}

pub(super) fn mktime(date: &JqValue) -> JqResult {
    match seconds(&fields_of(date)?) {
        // C reports an error as -1.
        -2 | -1 => Err(JqError::Invalid),
        seconds => Ok(JqValue::Number(seconds as f64)),
    }
}

pub(super) fn strftime(date: &JqValue, format: &str) -> JqResult {
    let fields = match date {
        JqValue::Number(seconds) => fields_of(&gmtime(*seconds)?)?,
        _ => fields_of(date)?,
    };
    let parts = items(format).into_iter().map(|item| match item {
        Item::Text(letter) => letter.to_string(),
        Item::Directive(letter) => directive(letter, &fields, true),
        Item::Unpadded(letter) => directive(letter, &fields, false),
    });
    let text: String = parts.collect();
    // This is the size of jq's buffer.
    if (1..format.len() + 100).contains(&text.len()) {
        Ok(JqValue::string(text))
    } else {
        Err(JqError::Invalid)
    }
}

fn directive(letter: char, fields: &Fields, is_padded: bool) -> String {
    let [year, month, day, hour, minute, second, weekday, yearday] = *fields;
    let name = |names: &str, position: i64| {
        let name = names.split(' ').nth(position as usize).unwrap_or("?");
        if letter.is_ascii_lowercase() { format!("{name:.3}") } else { name.to_owned() }
    };
    let (number, width) = match letter {
        'a' | 'A' => return name(WEEKDAYS, weekday),
        'b' | 'B' => return name(MONTHS, month),
        'p' => return if hour > 11 { "PM" } else { "AM" }.to_owned(),
        'Z' => return "UTC".to_owned(),
        'z' => return "+0000".to_owned(),
        'e' if is_padded => return format!("{day:2}"),
        'Y' => ((year as i32).into(), 1),
        'y' => (year.rem_euclid(100), 2),
        'm' => (month + 1, 2),
        'd' | 'e' => (day, 2),
        'I' if hour > 12 => (hour - 12, 2),
        'I' if hour == 0 => (12, 2),
        'H' | 'I' => (hour, 2),
        'M' => (minute, 2),
        'S' => (second, 2),
        'j' => (yearday + 1, 3),
        'u' => ((weekday + 6) % 7 + 1, 1),
        'w' => (weekday, 1),
        'U' => ((yearday - weekday + 7) / 7, 2),
        'W' => ((yearday - (weekday + 6) % 7 + 7) / 7, 2),
        'G' => ((iso_week(fields).0 as i32).into(), 1),
        'V' => (iso_week(fields).1, 2),
        _ => (seconds(fields), 1),
    };
    if is_padded { format!("{number:0width$}") } else { number.to_string() }
}

/// The year and the week of ISO 8601.
fn iso_week(fields: &Fields) -> (i64, i64) {
    let [year, .., weekday, yearday] = *fields;
    let length = |year| days(year + 1, 0, 1) - days(year, 0, 1);
    let since_week_1 = |yearday: i64| yearday - (yearday - weekday + 4 + 7 * 54) % 7 + 3;
    let (year, days) = match (since_week_1(yearday), since_week_1(yearday - length(year))) {
        (..0, _) => (year - 1, since_week_1(yearday + length(year - 1))),
        (_, days @ 0..) => (year + 1, days),
        (days, _) => (year, days),
    };
    (year, days / 7 + 1)
}

pub(super) fn strptime(text: &str, format: &str) -> JqResult {
    // jq starts with an impossible weekday and day of the year.
    let (mut fields, mut rest) = ([1900, 0, 0, 0, 0, 0, 8, 367], c_string(text));
    let (mut seen, mut is_pm) = (String::new(), false);
    for item in items(format) {
        match item {
            Item::Text(letter) if is_space(letter) => rest = rest.trim_start_matches(is_space),
            Item::Text(letter) => rest = rest.strip_prefix(letter).ok_or(JqError::Invalid)?,
            Item::Directive('p') => is_pm = read_name(&mut rest, "AM PM")? == 1,
            Item::Directive(letter) | Item::Unpadded(letter) => {
                read_field(letter, &mut rest, &mut fields)?;
                seen.push(letter);
            }
        }
    }
    if rest.starts_with(|letter| !is_space(letter)) {
        return Err(JqError::Invalid);
    }
    if is_pm && seen.rfind('I') > seen.rfind('H') {
        fields[HOUR] += 12;
    }
    if seen.contains(|letter| "YymdebB".contains(letter)) {
        let [year, month, day, ..] = fields;
        fields[YEARDAY] = days(year, month, day) - days(year, 0, 1);
        if !seen.contains(['a', 'A']) {
            // glibc is a day ahead before March of the year 0.
            let shift = i64::from(year == 0 && month < 2);
            fields[WEEKDAY] = (days(year, month, day) + 4 + shift).rem_euclid(7);
        }
    }
    let numbers = fields.into_iter().map(|field| JqValue::Number(field as f64));
    Ok(JqValue::array(numbers.chain((!rest.is_empty()).then(|| JqValue::string(rest)))))
}

fn read_field(letter: char, rest: &mut &str, fields: &mut Fields) -> JqResult<()> {
    match letter {
        'Y' => fields[YEAR] = read_number(rest, 0, 9_999)?,
        'y' => fields[YEAR] = 1969 + (read_number(rest, 0, 99)? + 31) % 100,
        'm' => fields[MONTH] = read_number(rest, 1, 12)? - 1,
        'd' | 'e' => fields[DAY] = read_number(rest, 1, 31)?,
        'H' => fields[HOUR] = read_number(rest, 0, 23)?,
        'I' => fields[HOUR] = read_number(rest, 1, 12)? % 12,
        'M' => fields[MINUTE] = read_number(rest, 0, 59)?,
        'S' => fields[SECOND] = read_number(rest, 0, 61)?,
        'a' | 'A' => fields[WEEKDAY] = read_name(rest, WEEKDAYS)?,
        'b' | 'B' => fields[MONTH] = read_name(rest, MONTHS)?,
        's' => {
            *fields = fields_at(read_digits(rest, usize::MAX).parse().or(Err(JqError::Invalid))?)?
        }
        // jq reads a zone or an offset, and ignores it.
        'Z' => *rest = rest.trim_start_matches(is_space).trim_start_matches(|own| !is_space(own)),
        _ => *rest = after_offset(rest.trim_start_matches(is_space)).ok_or(JqError::Invalid)?,
    }
    Ok(())
}

/// It stops before a digit that could only exceed `max`.
fn read_number(rest: &mut &str, min: i64, max: i64) -> JqResult<i64> {
    *rest = rest.trim_start_matches(is_space);
    let mut number: i64 = read_digits(rest, 1).parse().or(Err(JqError::Invalid))?;
    for _ in 0..max.ilog10() {
        if number * 10 <= max
            && let Ok(digit) = read_digits(rest, 1).parse::<i64>()
        {
            number = number * 10 + digit;
        }
    }
    if (min..=max).contains(&number) { Ok(number) } else { Err(JqError::Invalid) }
}

fn read_digits<'a>(rest: &mut &'a str, count_max: usize) -> &'a str {
    let digits;
    (digits, *rest) =
        rest.split_at(rest.bytes().take(count_max).take_while(u8::is_ascii_digit).count());
    digits
}

/// Reads a name or its first three letters, and returns its position.
fn read_name(rest: &mut &str, names: &str) -> JqResult<i64> {
    for (position, name) in (0..).zip(names.split(' ')) {
        for form in [name, name.get(..3).unwrap_or(name)] {
            if rest.get(..form.len()).is_some_and(|start| start.eq_ignore_ascii_case(form)) {
                *rest = &rest[form.len()..];
                return Ok(position);
            }
        }
    }
    Err(JqError::Invalid)
}

fn after_offset(text: &str) -> Option<&str> {
    let Some(mut rest) = text.strip_prefix(['+', '-']) else {
        return text.strip_prefix('Z');
    };
    let hours = read_digits(&mut rest, 2);
    let after_colon = rest.strip_prefix(':');
    rest =
        after_colon.filter(|own| own.starts_with(|own: char| own.is_ascii_digit())).unwrap_or(rest);
    let minutes = read_digits(&mut rest, 2);
    (hours.len() == 2 && minutes.len() != 1 && minutes < "60").then_some(rest)
}

fn is_space(letter: char) -> bool {
    matches!(letter, ' ' | '\t'..='\r')
}

fn fields_of(date: &JqValue) -> JqResult<Fields> {
    let (numbers, mut fields) = (date.as_slice()?.get(..8).ok_or(JqError::Invalid)?, [0; 8]);
    for (field, number) in fields.iter_mut().zip(numbers) {
        *field = truncate(number.as_number()?, 32);
    }
    // C counts years from 1900, in 32 bits.
    fields[YEAR] = i64::from((fields[YEAR] - 1900) as i32) + 1900;
    Ok(fields)
}

fn fields_at(seconds: i64) -> JqResult<Fields> {
    let (days, time) = (seconds.div_euclid(86_400), seconds.rem_euclid(86_400));
    let date = NaiveDate::from_epoch_days(days.rem_euclid(CYCLE_DAYS) as i32).unwrap_or_default();
    let year = i64::from(date.year()) + 400 * days.div_euclid(CYCLE_DAYS);
    i32::try_from(year - 1900).or(Err(JqError::Invalid))?;
    let [month, day, yearday] = [date.month0(), date.day(), date.ordinal0()].map(i64::from);
    Ok([
        year,
        month,
        day,
        time / 3_600,
        time / 60 % 60,
        time % 60,
        (days + 4).rem_euclid(7),
        yearday,
    ])
}

/// The seconds since the epoch, or -1 if C cannot hold the year.
fn seconds(fields: &Fields) -> i64 {
    let [year, month, day, hour, minute, second, ..] = *fields;
    let seconds = days(year, month, day) * 86_400 + hour * 3_600 + minute * 60 + second;
    fields_at(seconds).map_or(-1, |_| seconds)
}

/// The days since the epoch. The month and the day may be out of range.
fn days(year: i64, month: i64, day: i64) -> i64 {
    let (year, month) = (year + month.div_euclid(12), month.rem_euclid(12));
    let first = NaiveDate::from_ymd_opt(year.rem_euclid(400) as i32, month as u32 + 1, 1);
    let first = i64::from(first.unwrap_or_default().to_epoch_days());
    first + CYCLE_DAYS * year.div_euclid(400) + day - 1
}
