//! The XML documents of requests and responses.

use api_wire::error::ApiError;
use api_wire::protocol::Body;
use api_wire::tags::{self, TagRule, TagRulePass, TagViolation, Tags, WireTag};
use api_wire::types::Region;
use bytes::Bytes;
use http::header::CONTENT_TYPE;
use http::{HeaderValue, Response};
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::errors::{self, malformed_xml};
use crate::names;

/// S3's limit on the tags of an object.
pub const OBJECT_TAGS_MAX: usize = 10;
/// S3's limit on the tags of a bucket.
pub const BUCKET_TAGS_MAX: usize = 50;
const DELETED_KEYS_MAX: usize = 1000;
const NAMESPACE: &str = "http://s3.amazonaws.com/doc/2006-03-01/";

/// Reads a document, whatever the name of its root.
///
/// # Errors
/// `MalformedXML`.
pub fn parse<T: DeserializeOwned>(document: &[u8]) -> Result<T, ApiError> {
    let text = std::str::from_utf8(document).map_err(|_| malformed_xml())?;
    quick_xml::de::from_str(text).map_err(|_| malformed_xml())
}

/// Writes a document in S3's namespace. Each item of a list is an element with the list's name.
pub fn document(root: &str, content: &impl Serialize) -> Bytes {
    let text = quick_xml::se::to_string_with_root(root, content).expect("our names are valid XML");
    let rest = &text[1 + root.len()..];
    format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<{root} xmlns=\"{NAMESPACE}\"{rest}")
        .into()
}

/// A response with a document. Members of `content` that are null are left out.
pub fn reply(root: &str, mut content: Value) -> Response<Body> {
    drop_nulls(&mut content);
    let mut response = Response::new(Body::Whole(document(root, &content)));
    response.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static("application/xml"));
    response
}

fn drop_nulls(content: &mut Value) {
    match content {
        Value::Object(members) => {
            members.retain(|_, value| !value.is_null());
            members.values_mut().for_each(drop_nulls);
        }
        Value::Array(items) => items.iter_mut().for_each(drop_nulls),
        _ => {}
    }
}

/// A time as documents have it.
pub fn time(millis: u64) -> String {
    api_wire::timestamp::utc(millis).format("%Y-%m-%dT%H:%M:%S%.3fZ").to_string()
}

/// What the gateway reads from a store's answers. A missing member is empty.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
pub struct StoreAnswer {
    /// An error's code.
    pub code: String,
    /// An error's message.
    pub message: String,
    /// The id of a new multipart upload.
    pub upload_id: String,
    /// The entity tag of a new object, in quotes.
    pub e_tag: String,
    /// A bucket's versioning: `Enabled` or `Suspended`.
    pub status: String,
}

/// A store's answer to `ListObjects`.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Listing {
    is_truncated: bool,
    #[serde(default)]
    next_marker: String,
    encoding_type: Option<String>,
    #[serde(default)]
    contents: Vec<ListedObject>,
    #[serde(default)]
    common_prefixes: Vec<CommonPrefix>,
}

/// An object in a listing.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct ListedObject {
    /// Its key.
    pub key: String,
    /// In bytes.
    pub size: u64,
    e_tag: String,
    last_modified: String,
    #[serde(default = "standard_class")]
    storage_class: String,
}

fn standard_class() -> String {
    "STANDARD".to_owned()
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(crate) struct CommonPrefix {
    pub(crate) prefix: String,
}

/// Decodes a name in a listing that has this `EncodingType`.
pub(crate) fn listed_name(name: &str, encoding: Option<&str>) -> Option<String> {
    match encoding {
        Some("url") => names::decode(&name.replace('+', " ")).ok(),
        _ => Some(name.to_owned()),
    }
}

/// A page of a listing, with decoded names. It keeps the store's order, which need not be S3's.
#[derive(Default)]
pub struct ObjectPage {
    /// The objects.
    pub objects: Vec<ListedObject>,
    /// The common prefixes.
    pub prefixes: Vec<String>,
    /// The last name, if another page follows.
    pub next: Option<String>,
}

impl Listing {
    /// Returns `None` if a name is not UTF-8, or if a truncated page has no marker.
    pub fn page(mut self) -> Option<ObjectPage> {
        let decode = |name: &str| listed_name(name, self.encoding_type.as_deref());
        for object in &mut self.contents {
            object.key = decode(&object.key)?;
        }
        let prefixes = self.common_prefixes.iter().map(|common| decode(&common.prefix));
        let prefixes: Vec<String> = prefixes.collect::<Option<_>>()?;
        // Stores differ in whether they encode their marker, so it only chooses among the names.
        let markers = [decode(&self.next_marker), Some(self.next_marker)];
        let last =
            self.contents.last().map(|object| &object.key).into_iter().chain(prefixes.last());
        let last =
            last.cloned().max_by_key(|name| (markers.contains(&Some(name.clone())), name.clone()));
        let last = last.or(markers[0].clone()).filter(|name| !name.is_empty());
        Some(ObjectPage {
            next: if self.is_truncated { Some(last?) } else { None },
            objects: self.contents,
            prefixes,
        })
    }
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct TagList {
    tag: Vec<WireTag>,
}

impl TagList {
    fn checked(self, count_max: usize) -> Result<Tags, ApiError> {
        check_tags(self.tag.into_iter().map(|tag| (tag.key, tag.value)).collect(), count_max)
    }
}

/// Reads S3's `Tagging`, or S3 Control's `TagResourceRequest`.
///
/// # Errors
/// `MalformedXML` or `InvalidTag`.
pub fn tags(document: &[u8], count_max: usize) -> Result<Tags, ApiError> {
    #[derive(Deserialize)]
    struct Tagging {
        #[serde(rename = "TagSet", alias = "Tags")]
        list: TagList,
    }
    parse::<Tagging>(document)?.list.checked(count_max)
}

/// The content of a `Tagging` document.
pub fn tagging(tags: Tags) -> Value {
    json!({"TagSet": {"Tag": tags::to_list(tags)}})
}

/// `InvalidTag` for more than `count_max` tags.
pub fn too_many_tags(count_max: usize) -> ApiError {
    ApiError::new(&errors::INVALID_TAG, format!("At most {count_max} tags are allowed."))
}

pub(crate) fn check_tags(given: Vec<(String, String)>, count_max: usize) -> Result<Tags, ApiError> {
    fn invalid(broken: TagViolation<'_>) -> ApiError {
        let message = format!("The tag '{}' is invalid, or a key is repeated.", broken.key);
        ApiError::new(&errors::INVALID_TAG, message)
    }
    const RULES: TagRulePass = &[
        (TagRule::DistinctKeys, invalid),
        (TagRule::KeyLengthMax(tags::KEY_LENGTH_MAX), invalid),
        (TagRule::ValueLengthMax(tags::VALUE_LENGTH_MAX), invalid),
        (TagRule::KeySymbols(tags::SYMBOLS), invalid),
        (TagRule::ValueSymbols(tags::SYMBOLS), invalid),
        (TagRule::NoReservedPrefix, invalid),
    ];
    if given.len() > count_max {
        return Err(too_many_tags(count_max));
    }
    tags::check(&[RULES], given, "")
}

/// Reads the region and the tags in the body of `CreateBucket`, which may be empty.
///
/// # Errors
/// If it is invalid, or asks for a directory bucket.
pub fn bucket_configuration(document: &[u8]) -> Result<(Option<Region>, Tags), ApiError> {
    #[derive(Default, Deserialize)]
    #[serde(default, rename_all = "PascalCase")]
    struct Configuration {
        location_constraint: String,
        tags: TagList,
        bucket: Option<IgnoredAny>,
        location: Option<IgnoredAny>,
    }
    let given = if document.is_empty() { Configuration::default() } else { parse(document)? };
    if given.bucket.is_some() || given.location.is_some() {
        return Err(errors::not_implemented(
            "directory buckets, which Bucket and Location describe",
        ));
    }
    let region = Region::parse(&given.location_constraint);
    if region.is_none() && !given.location_constraint.is_empty() {
        return Err(errors::invalid_argument("LocationConstraint must be a region."));
    }
    Ok((region, given.tags.checked(BUCKET_TAGS_MAX)?))
}

/// An object or a version in the body of `DeleteObjects`. Its names are unchecked.
pub struct Deletion {
    /// The object's key.
    pub key: String,
    /// `None` is the object as a whole.
    pub version: Option<String>,
}

/// Reads the body of `DeleteObjects`: its objects, and whether the response is quiet.
///
/// # Errors
/// `MalformedXML` unless it has 1 to 1,000 keys. `NotImplemented` for conditions.
pub fn deletions(document: &[u8]) -> Result<(Vec<Deletion>, bool), ApiError> {
    #[derive(Deserialize)]
    #[serde(rename_all = "PascalCase")]
    struct Delete {
        object: Vec<Object>,
        #[serde(default)]
        quiet: bool,
    }
    #[derive(Deserialize)]
    #[serde(rename_all = "PascalCase", deny_unknown_fields)]
    struct Object {
        key: String,
        version_id: Option<String>,
        e_tag: Option<IgnoredAny>,
        last_modified_time: Option<IgnoredAny>,
        size: Option<IgnoredAny>,
    }
    let Delete { object, quiet } = parse(document)?;
    if object.len() > DELETED_KEYS_MAX {
        return Err(malformed_xml());
    }
    if object.iter().any(|one| one.e_tag.or(one.last_modified_time).or(one.size).is_some()) {
        return Err(errors::not_implemented("the conditions ETag, LastModifiedTime and Size"));
    }
    let all = object
        .into_iter()
        .map(|one| Deletion { key: one.key, version: one.version_id.filter(|id| !id.is_empty()) });
    Ok((all.collect(), quiet))
}

/// The body of `CompleteMultipartUpload`.
#[derive(Default, Serialize, Deserialize)]
pub struct Completion {
    /// The parts in ascending order.
    #[serde(rename = "Part")]
    pub parts: Vec<UploadedPart>,
}

/// An uploaded part.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct UploadedPart {
    /// From 1 to 10,000.
    pub part_number: u32,
    /// As its upload returned it.
    pub e_tag: String,
}

impl Completion {
    /// Reads it.
    ///
    /// # Errors
    /// `MalformedXML` or `InvalidPartOrder`.
    pub fn parse(document: &[u8]) -> Result<Completion, ApiError> {
        let completion: Completion = parse(document)?;
        if completion.parts.is_sorted_by(|a, b| a.part_number < b.part_number) {
            Ok(completion)
        } else {
            Err(ApiError::new(&errors::INVALID_PART_ORDER, "Part numbers must ascend."))
        }
    }

    /// Writes it.
    pub fn body(&self) -> Body {
        Body::Whole(document("CompleteMultipartUpload", self))
    }
}
