//! Rejections and bounds. `node/tests/clients/tests/firehose_jq.rs` compares the answers with jq's.

use super::*;

const RECORD: &str = r#"{"id": 7, "at": "2019-08-09T20:20:27.5Z"}"#;

fn program(expression: &str) -> Result<JqProgram, String> {
    JqProgram::new(&format!("{{k: ({expression})}}"))
}

fn key(expression: &str, record: &str) -> Result<String, String> {
    Ok(program(expression).unwrap().keys(record.as_bytes())?["k"].clone())
}

#[test]
fn the_last_object_names_the_keys() {
    assert_eq!(JqProgram::new(r#".a | {b, "c d": .e} # why"#).unwrap().names(), ["b", "c d"]);
}

#[test]
fn what_jq_cannot_compile_is_rejected() {
    let all = "{a: .b // 1}; {a: 1 + 2}; {a: tostring?}; {if}; if 1 then 2 end; .a.[0]; .a?//1; \
        1 < 2 < 3; 1 / 0; 1 / (1 - 1); .e1; 1.2.3; $x; (.a)?.b; .[:]; [1,]; 1\r+ 2; \"\\x\"; \"a";
    for expression in all.split("; ") {
        assert!(program(expression).is_err(), "{expression}");
    }
}

#[test]
fn what_could_loop_or_differ_is_rejected() {
    let short = r#"env.HOME; $ENV.HOME; now; halt; input; debug; repeat(1); [range(1e9)]; ..; .[];
        def f: f;f; (1, 2); [1 | 2, 3]; [1 as $x | 2, 3]; .[1e9] = 1; reduce 1 as $x (0;.);
        try .a catch .; test(.a); test("(a{99}){1,99}"); test("(?i)a"); test("\\bx"); test("a++");
        test("(a*)*"); test("[[:alpha:]]"); gsub("a";gsub("a";"b")); strftime(.a); strftime("%c");
        strptime("%j"); {(.a): 1}; @sh"#;
    let long = [
        "(".repeat(5_000),
        "[".repeat(2_500) + &"]".repeat(2_500),
        "-".repeat(5_000) + "1",
        format!("{{a: {}1}}", "-".repeat(5_000)),
        ".|".repeat(2_500) + ".",
        ".a".repeat(2_500),
        ".".to_owned() + &"+.".repeat(2_500),
        ".".to_owned() + &"?".repeat(5_000),
        format!("test(\"{}\")", "(".repeat(5_000)),
    ];
    let short = short.split("; ").flat_map(|line| line.split(";\n"));
    for expression in short.chain(long.iter().map(String::as_str)) {
        assert!(program(expression).is_err(), "{expression}");
    }
}

#[test]
fn work_is_bounded() {
    let steps =
        [". + .", "[., .]", "{a: ., b: .}", "tojson", r#""\(.)\(.)""#, r#"gsub("."; "ab")"#];
    let growing = steps.map(|step| format!(".at {} | tojson", format!("| {step}").repeat(32)));
    let others = [
        "(.at * 1e9)? // 1",
        r#".at | gsub(""; "")"#,
        r#".at * 999 | split("") | . - ."#,
        r#".at * 99 | split("") | contains(.)"#,
        r#".at * 999 | test("(.|..){1,99}x")"#,
        "1e19 % -1",
    ];
    for expression in growing.iter().map(String::as_str).chain(others) {
        let error = key(expression, RECORD).unwrap_err();
        assert!(error.contains("too much work"), "{expression}: {error}");
    }
    assert_eq!(key(r#""a" * 99 | test("^(a|aa)+b")"#, RECORD).unwrap(), "false");
}

#[test]
fn a_large_record_has_a_large_budget() {
    let record = format!(r#"{{"line": "GET {}"}}"#, "x".repeat(1_000_000));
    for expression in [r#"split(" ")[0]"#, r#"ascii_upcase[:3]"#, r#"sub(" .*"; "")"#] {
        assert_eq!(key(&format!(".line | {expression}"), &record).unwrap(), "GET");
    }
}

#[test]
fn the_deepest_expressions_fit_the_stack() {
    let record = format!("\"{}{}\"", "[".repeat(256), "]".repeat(256));
    for template in ["[X]", "{a: X}", "select(X)", r#""\(X)""#, "X + null", "X or 1", "X?"] {
        let mut expression = "(fromjson | tojson)".to_owned();
        let mut deepest = None;
        while let Ok(program) = program(&format!("{expression} | type")) {
            (deepest, expression) = (Some(program), template.replace('X', &expression));
        }
        let outcome = deepest.unwrap().keys(record.as_bytes());
        assert!(outcome.is_ok(), "{template}: {outcome:?}");
    }
}

#[test]
fn bad_records_fail() {
    let deep = "[".repeat(100_000);
    for record in ["", "text", "{}", r#"{"id": {}}"#, r#"{"id": 1}{"id": 2}"#, &deep] {
        assert!(key(".id", record).is_err());
    }
    assert!(key("fromjson", &format!("\"{deep}\"")).is_err());
    let error = key(".at | floor", RECORD).unwrap_err();
    assert_eq!(error, r#"The JQ expression failed: floor/0 cannot take "2019-08-09T20:20:27.5Z"."#);
}
