use super::*;

const RECORD: &str = r#"{"id": 7, "type": {"device": "Mobile"}, "s": 1565382027,
    "ms": 1565382027500, "at": "2019-08-09T20:20:27.5Z", "Message": "{\"a\": [1, 2.0]}"}"#;

fn key(expression: &str, record: &str) -> Result<String, String> {
    let program = compiled(&format!("{{k: ({expression})}}")).unwrap();
    Ok(program.keys(record.as_bytes())?["k"].clone())
}

#[test]
fn usual_expressions_give_the_results_of_jq() {
    for (expression, expected) in [
        (r#".type.device | ascii_downcase"#, "mobile"),
        (r#".s | strftime("%Y/%m/%d/%H")"#, "2019/08/09/20"),
        (r#".ms / 1000 | floor | todate"#, "2019-08-09T20:20:27Z"),
        (r#".at | sub("\\.[0-9]+Z$"; "Z") | fromdate"#, "1565382027"),
        (r#".at[:10] | strptime("%Y-%m-%d") | mktime"#, "1565308800"),
        (r#".at | split("-")[1] | tonumber"#, "8"),
        (r#".at | capture("(?<y>\\d{4})").y"#, "2019"),
        (r#".at[:10] | gsub("-"; "")"#, "20190809"),
        (r#".Message | fromjson | .a[1]"#, "2"),
        (r#".id as $id | "\($id * 2 / 7)-\(.id % 4)""#, "2-3"),
        (r#"[.id, .missing // "none"] | join("_")"#, "7_none"),
        (r#"if has("id") and .id > 9 then 1 else .id.x? // true end"#, "true"),
        (r#"{id} | tojson | @uri"#, "%7B%22id%22%3A7%7D"),
    ] {
        assert_eq!(key(expression, RECORD).as_deref(), Ok(expected), "{expression}");
    }
    assert_eq!(compiled(r#".a | {b, "c d": .e}"#).unwrap().names(), ["b", "c d"]);
}

#[test]
fn dangerous_expressions_are_rejected() {
    let short = [
        "env.HOME",
        "$ENV.HOME",
        "now",
        "halt",
        "input",
        "debug",
        "main",
        "repeat(1)",
        "[range(1e9)]",
        "def f: f; f",
        "..",
        ".[]",
        "(1, 2)",
        ".[1e9] = 1",
        "reduce 1 as $x (0; .)",
        "try .a catch .",
        "test(.a)",
        r#"test("(a{99}){1,99}")"#,
        r#"test("(?x)a{9 9 9 9}")"#,
        r#"gsub("a"; gsub("a"; "b"))"#,
    ];
    let long = [
        "(".repeat(5_000),
        "[".repeat(2_500) + &"]".repeat(2_500),
        "-(".repeat(1_600) + "1" + &")".repeat(1_600),
        ".|".repeat(2_500) + ".",
        ".a".repeat(2_500),
        format!("\"{}\"", "\\n".repeat(2_500)),
    ];
    for expression in short.into_iter().chain(long.iter().map(String::as_str)) {
        assert!(compiled(&format!("{{k: ({expression})}}")).is_err(), "{expression}");
    }
}

#[test]
fn values_cannot_grow_without_limit() {
    for (start, step) in [
        (".at", ". + ."),
        (".id", ". * ."),
        (".at", "[., .]"),
        (".at", "tojson"),
        (".at", r#""\(.)\(.)""#),
    ] {
        let error = key(&format!("{start}{}", format!("| {step}").repeat(36)), RECORD).unwrap_err();
        assert!(error.contains("larger than 1024 bytes"), "{step}: {error}");
    }
    assert!(key(".at * 99999999999999", RECORD).is_err());
}

#[test]
fn the_deepest_expressions_fit_the_stack() {
    for template in [
        "[X]",
        "(X) | tostring",
        "{a: X}",
        "1 * (X)",
        "select(X)",
        r#""\(X)""#,
        "(X) as $x | (X)",
        "(X) | (X)",
    ] {
        let mut expression = "tostring".to_owned();
        while let Ok(program) = compiled(&format!("{{k: ({expression} | length)}}")) {
            assert!(program.keys(b"1").is_ok() || template.contains('*'), "{expression}");
            expression = template.replace('X', &format!("({expression})"));
        }
    }
}

#[test]
fn bad_records_fail() {
    let deep = "[".repeat(100_000);
    for record in ["", "text", "{}", r#"{"id": {}}"#, r#"{"id": 1}{"id": 2}"#, &deep] {
        assert!(key(".id", record).is_err());
    }
    assert!(key("fromjson", &format!("\"{deep}\"")).is_err());
}

#[test]
fn times_do_not_overflow() {
    for record in ["18446744073710", "[2020, 127, 1, 1, 1, 1, 1, 1]"] {
        let error = key(r#"strftime("%Y")"#, record).unwrap_err();
        assert!(error.contains("the time is out of range"), "{error}");
    }
}
