use super::*;

/// A rule's XML, from `event prefix suffix`.
fn rule(words: &str) -> String {
    let mut words = words.split(' ');
    let event = words.next().unwrap();
    let filters = ["prefix", "SUFFIX"].iter().zip(words);
    let filters = filters.map(|(name, value)| {
        format!("<FilterRule><Name>{name}</Name><Value>{value}</Value></FilterRule>")
    });
    format!(
        "<QueueConfiguration><Queue>arn:aws:sqs:us-east-1:000000000000:q</Queue>\
         <Event>s3:Object{event}</Event><Filter><S3Key>{}</S3Key></Filter></QueueConfiguration>",
        filters.collect::<String>()
    )
}

fn parsed(rules: &[String]) -> Result<Vec<NotificationRule>, ApiError> {
    let body = format!("<NotificationConfiguration>{}</NotificationConfiguration>", rules.concat());
    let mut ids = 1..;
    parse(body.as_bytes(), || ids.next().unwrap().to_string())
}

#[test]
fn rules_overlap_if_event_prefix_and_suffix_all_do() {
    for (one, other, error) in [
        ("Created:*", "Created:Put", Some("Configurations overlap")),
        ("Created:*", "Created:Put a/", Some("ambiguously")),
        ("Created:Put a/ jpg", "Created:Put a/b .jpg", Some("ambiguously")),
        ("Created:Put a/", "Created:Put  .jpg", Some("ambiguously")),
        ("Created:Put a/ .jpg", "Created:Put a/ .png", None),
        ("Created:Put a/ .jpg", "Created:Put b/ .jpg", None),
        ("Created:Put", "Created:Post", None),
        ("Created:*", "Tagging:*", None),
    ] {
        for pair in [[one, other], [other, one]] {
            match (parsed(&pair.map(rule)), error) {
                (Ok(_), None) => {}
                (Err(found), Some(error)) if found.message().contains(error) => {}
                (found, _) => panic!("{pair:?}: {found:?}"),
            }
        }
    }
}

#[test]
fn filters_see_the_encoded_key() {
    assert_eq!(encode_key("a b/c=@+é*.x"), "a+b/c%3D%40%2B%C3%A9*.x");
    let rules = parsed(&[rule("Created:* day%3D1/ +b")]).unwrap();
    assert!(rules[0].matches(EventType::Copy, &encode_key("day=1/a b")));
    assert!(!rules[0].matches(EventType::Copy, &encode_key("day=1/a+b")));
    assert!(!rules[0].matches(EventType::PutTagging, &encode_key("day=1/a b")));
}

#[test]
fn a_configuration_is_read_as_it_was_written() {
    let topic = rule("Removed:*").replace("Queue", "Topic").replace("sqs", "sns");
    for given in [vec![], vec![rule("Created:*  &amp;"), topic, rule("Tagging:Put a")]] {
        let rules = parsed(&given).unwrap();
        assert_eq!(rules.len(), given.len());
        assert_eq!(parse(&document(rules.clone()), String::new), Ok(rules));
    }
}

#[test]
fn nothing_is_accepted_and_ignored() {
    let good = rule("Created:* a b");
    for (bad, error) in [
        (rule("Restore:*"), "not supported"),
        (rule("Created:P*"), "not supported"),
        (good.replace("sqs", "sns"), "could not be parsed"),
        (good.replace(":q<", ":q.fifo<"), "FIFO"),
        (good.replace("SUFFIX", "Prefix"), "only one prefix"),
        (good.replace("SUFFIX", "infix"), "either prefix or suffix"),
        (good.replace("S3Key", "Key"), "XML"),
        (good.replace("Queue", "CloudFunction"), "could not be parsed"),
        ("<EventBridgeConfiguration/>".to_owned(), "only to queues"),
        (good.replace("<Event>", "<Id>x</Id><Event>").repeat(2), "unique"),
        (good.repeat(101), "at most 100"),
    ] {
        let found = parsed(&[bad]).unwrap_err();
        assert!(found.message().contains(error), "{error}: {found:?}");
    }
}
