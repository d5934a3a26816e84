//! Policies that are rejected, each with the reason that AWS was recorded to give.

use crate::filter::{FilterPolicy, FilterScope};

const REJECTIONS: &[(&str, &str)] = &[
    ("invalid", "failed to parse JSON."),
    (r#"{"x":["a"]} x"#, "failed to parse JSON."),
    ("[1,2]", "Filter is not an object"),
    ("{}", "Empty objects are not allowed"),
    (r#"{"key":"value"}"#, r#""key" must be an object or an array"#),
    (r#"{"key":{"suffix":"v"}}"#, r#""suffix" must be an object or an array"#),
    (r#"{"key":{}}"#, "Empty objects are not allowed"),
    (r#"{"key":[]}"#, "Empty arrays are not allowed"),
    (r#"{"key":[["value"]]}"#, "Match value must be String, number, true, false, or null"),
    (r#"{"key":[{"wrong-operator":true}]}"#, "Unrecognized match type wrong-operator"),
    (r#"{"key":[{"EXISTS":true}]}"#, "Unrecognized match type EXISTS"),
    (r#"{"key":[{"suffix":"v","prefix":"w"}]}"#, "Only one key allowed in match expression"),
    (r#"{"key":[{"suffix":100}]}"#, "suffix match pattern must be a string"),
    (r#"{"key":[{"suffix":["a","b"]}]}"#, "suffix match pattern must be a string"),
    (r#"{"key":[{"prefix":null}]}"#, "prefix match pattern must be a string"),
    (r#"{"key":[{"prefix":{"a":"b"}}]}"#, "Unsupported prefix pattern: a"),
    (r#"{"key":[{"equals-ignore-case":1}]}"#, "equals-ignore-case match pattern must be a string"),
    (r#"{"key":[{"exists":null}]}"#, "exists match pattern must be either true or false."),
    (r#"{"key":[{"exists":"no"}]}"#, "exists match pattern must be either true or false."),
    // Wildcards.
    (r#"{"key":[{"wildcard":"a**c"}]}"#, "Consecutive wildcard characters at pos 2"),
    (r#"{"key":[{"wildcard":"a\\nc"}]}"#, "Invalid escape character at pos 2"),
    (r#"{"key":[{"wildcard":"\\"}]}"#, "Invalid escape character at pos 1"),
    // anything-but.
    (r#"{"key":[{"anything-but":{"wrong":null}}]}"#, "Unsupported anything-but pattern: wrong"),
    (r#"{"key":[{"anything-but":{"exists":false}}]}"#, "Unsupported anything-but pattern: exists"),
    (r#"{"key":[{"anything-but":{"prefix":""}}]}"#, "Null prefix/suffix not allowed"),
    (
        r#"{"key":[{"anything-but":{"prefix":false}}]}"#,
        "Value of anything-but must be an array or single string/number value.",
    ),
    (
        r#"{"key":[{"anything-but":["a",1]}]}"#,
        "Inside anything but list, either all values are number or string, mixed type is not supported",
    ),
    (
        r#"{"key":[{"anything-but":[null]}]}"#,
        "Inside anything but list, start|null|boolean is not supported.",
    ),
    // Networks.
    (r#"{"key":[{"cidr":["bad-filter"]}]}"#, "prefix match pattern must be a string"),
    (r#"{"key":[{"cidr":"bad-filter"}]}"#, "Malformed CIDR, one '/' required"),
    (r#"{"key":[{"cidr":"bad-filter/64"}]}"#, "Nonstandard IP address: bad-filter"),
    (r#"{"key":[{"cidr":"bad-/64filter"}]}"#, "Malformed CIDR, mask bits must be an integer"),
    (r#"{"key":[{"cidr":"10.0.0.0/-1"}]}"#, "Malformed CIDR, mask bits must not be negative"),
    (r#"{"key":[{"cidr":"xx.11.xx/8"}]}"#, "Nonstandard IP address: xx.11.xx"),
    (r#"{"key":[{"cidr":"10.0.0.256/8"}]}"#, "Invalid IP address: 10.0.0.256"),
    (r#"{"key":[{"cidr":"10.0.0.1/32"}]}"#, "IPv4 mask bits must be < 32"),
    (r#"{"key":[{"cidr":"2001:db8::1/128"}]}"#, "IPv6 mask bits must be < 128"),
    // Numbers.
    (r#"{"key":[{"numeric":5}]}"#, "Value of numeric must be an array."),
    (r#"{"key":[{"numeric":[]}]}"#, "Invalid member in numeric match: ]"),
    (r#"{"key":[{"numeric":[1,"<="]}]}"#, "Invalid member in numeric match: 1"),
    (r#"{"key":[{"numeric":["operator"]}]}"#, "Unrecognized numeric range operator: operator"),
    (r#"{"key":[{"numeric":["=","000"]}]}"#, "Value of equals must be numeric"),
    (r#"{"key":[{"numeric":[">="]}]}"#, "Value of >= must be numeric"),
    (r#"{"key":[{"numeric":["<",100,">",10]}]}"#, "Too many elements in numeric expression"),
    (r#"{"key":[{"numeric":[">=",1,">",2]}]}"#, "Bad numeric range operator: >"),
    (r#"{"key":[{"numeric":[">",3,"<",1]}]}"#, "Bottom must be less than top"),
    (r#"{"key":[{"numeric":[">=",3,"<=",3]}]}"#, "Bottom must be less than top"),
    (r#"{"key":[{"numeric":[">",20,"<="]}]}"#, "Value of <= must be numeric"),
    (r#"{"key":[{"numeric":[">",20,30]}]}"#, "Bad value in numeric range: 30"),
    (r#"{"key":[{"numeric":[">","20","<","30"]}]}"#, "Value of > must be numeric"),
    (r#"{"key":[{"numeric":[">",20,"<","30"]}]}"#, "Value of < must be numeric"),
    (
        r#"{"key":[{"numeric":[">",20,"<",30,"<",50]}]}"#,
        "Too many terms in numeric range expression",
    ),
    (r#"{"n":[{"numeric":["=",9007199254740993]}]}"#, "Cannot compare number : 9007199254740993"),
    // A malformed $or is no ordinary key.
    (r#"{"$or":{"m":["x"]}}"#, "It must be an Array followed with $or."),
    (r#"{"$or":["x","y"]}"#, "Only JSON object is allowed in array of $or relationship."),
    (r#"{"$or":[{"a":["1"]},"x"]}"#, "Only JSON object is allowed in array of $or relationship."),
    (r#"{"$or":[{"m":["x"]}]}"#, "There must have at least 2 Objects in $or relationship."),
    (r#"{"$or":[{},{"a":["1"]}]}"#, "Empty objects are not allowed"),
    (
        r#"{"s":["a"],"$or":[{"numeric":123},{"prefix":"abc"}]}"#,
        "numeric is Ruler reserved fieldName which cannot be used inside $or.",
    ),
];

#[test]
fn faults_are_named_as_on_aws() {
    for (policy, reason) in REJECTIONS {
        for scope in [FilterScope::MessageAttributes, FilterScope::MessageBody] {
            let rejected = FilterPolicy::parse(policy, scope).map_err(|error| error.to_string());
            assert_eq!(rejected, Err(format!("FilterPolicy: {reason}")), "{policy}");
        }
    }
}

#[test]
fn scopes_go_by_their_names() {
    for scope in [FilterScope::MessageAttributes, FilterScope::MessageBody] {
        assert_eq!(scope.to_string().parse(), Ok(scope));
    }
    assert_eq!(
        "RandomValue".parse::<FilterScope>().map_err(|error| error.to_string()),
        Err("FilterPolicyScope: Invalid value [RandomValue]. \
             Please use either MessageBody or MessageAttributes"
            .to_owned())
    );
}
