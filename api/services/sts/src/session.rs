//! What a caller attaches to a session: tags and a source identity.

use std::collections::BTreeSet;

use api_wire::error::{ApiError, ErrorSpec};
use api_wire::tags::{self, KEY_LENGTH_MAX, SYMBOLS, TagRule, TagRulePass, Tags, VALUE_LENGTH_MAX};

use crate::generated::{Tag, specs};

const TAGS_MAX: usize = 50;
static INVALID_VALUE: ErrorSpec = ErrorSpec::sender("InvalidParameterValue");

/// A session's tags and source identity. The fields are valid if [`SessionAttributes::new`] made
/// them.
#[derive(Clone, Debug, Default)]
pub struct SessionAttributes {
    /// Policies see them as `aws:PrincipalTag/KEY`.
    pub tags: Tags,
    /// The keys of the tags that pass to the next session in a chain of roles.
    pub transitive_keys: BTreeSet<String>,
    /// It passes to all later sessions in a chain of roles.
    pub source_identity: Option<String>,
}

impl SessionAttributes {
    /// Checks attributes from a request or from a provider's token.
    ///
    /// # Errors
    /// If one is malformed, a key is repeated, or a transitive key has no tag.
    pub fn new(
        given: &[Tag],
        transitive_keys: &[String],
        source_identity: Option<String>,
    ) -> Result<SessionAttributes, ApiError> {
        let pairs = given.iter().map(|tag| (tag.key.clone(), tag.value.clone()));
        let tags = tags::check(&[TAG_RULES], pairs, "")?;
        let folded = fold(tags.keys());
        let is_source = |name: &String| {
            let is_allowed = |c: char| c.is_ascii_alphanumeric() || "_+=,.@-".contains(c);
            (2..=256).contains(&name.len()) && name.chars().all(is_allowed)
        };
        let message = if folded.len() < given.len() {
            "Duplicate tag keys found. Please note that Tag keys are case insensitive."
        } else if !fold(transitive_keys.iter()).is_subset(&folded) {
            "The specified transitive tag key must be included in the requested tags."
        } else if !source_identity.iter().all(is_source) {
            "The source identity is invalid."
        } else {
            let transitive_keys = transitive_keys.iter().cloned().collect();
            return Ok(SessionAttributes { tags, transitive_keys, source_identity });
        };
        Err(ApiError::new(&INVALID_VALUE, message))
    }

    /// Adds what the previous session in a chain of roles passes on.
    ///
    /// # Errors
    /// If these attributes would change any of that.
    pub fn inherit(mut self, passed: SessionAttributes) -> Result<SessionAttributes, ApiError> {
        if !fold(self.tags.keys()).is_disjoint(&fold(passed.tags.keys())) {
            let message = "One of the specified transitive tag keys can't be set because it \
                           conflicts with a transitive tag key from the calling session.";
            return Err(ApiError::new(&INVALID_VALUE, message));
        }
        if let Some(source) = passed.source_identity
            && *self.source_identity.get_or_insert_with(|| source.clone()) != source
        {
            let message = "The source identity is already set for this assume role session";
            return Err(ApiError::new(&specs::VALIDATION, message));
        }
        self.tags.extend(passed.tags);
        self.transitive_keys.extend(passed.transitive_keys);
        self.tags = tags::check(&[TAG_RULES], self.tags, "")?;
        Ok(self)
    }
}

const TAG_RULES: TagRulePass = &[
    (TagRule::CountMax(TAGS_MAX), |_| {
        ApiError::new(&INVALID_VALUE, format!("A session has at most {TAGS_MAX} tags."))
    }),
    (TagRule::KeyLengthMax(KEY_LENGTH_MAX), invalid_tag),
    (TagRule::ValueLengthMax(VALUE_LENGTH_MAX), invalid_tag),
    (TagRule::KeySymbols(SYMBOLS), invalid_tag),
    (TagRule::ValueSymbols(SYMBOLS), invalid_tag),
    (TagRule::NoReservedPrefixInAnyCase, invalid_tag),
];

fn invalid_tag(at: tags::TagViolation<'_>) -> ApiError {
    ApiError::new(&INVALID_VALUE, format!("The session tag {:?} is invalid.", at.key))
}

fn fold<'a>(keys: impl Iterator<Item = &'a String>) -> BTreeSet<String> {
    keys.map(|key| key.to_lowercase()).collect()
}
