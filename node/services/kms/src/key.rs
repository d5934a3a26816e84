//! A key as the catalog stores it: its state, policy, key materials and grants are attributes.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_kms::{EncryptionContext, KeyState, RotationType};
use api_wire::arn::Arn;
use api_wire::validation::Enumeration;
use hex::FromHex;
use node_core::access::{CompiledPolicy, PolicyKind, PolicyTarget};
use node_core::keys::KeyError;
use node_core::routing::catalog::ParsedResource;
use node_core::service::update::AttributeStrings;
use parking_lot::Mutex;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use raft::machine::catalog::TypesVersion;
use raft::types::Millis;

use crate::cipher::{self, CiphertextHeader, KeySecret};
use crate::grant::KeyGrant;

/// IAM rewrites the attribute of this name when it deletes a principal.
pub(crate) const POLICY: &str = "Policy";
pub(crate) const DESCRIPTION: &str = "Description";
/// The service of an AWS managed key. The catalog leaves such keys out of the quota.
pub(crate) const MANAGED_FOR: &str = "ManagedFor";
/// A record without it is what remains of a deleted key.
pub(crate) const STATE: &str = "State";
pub(crate) const DELETE_AT: &str = "DeleteAtMs";
pub(crate) const ROTATION_DAYS: &str = "RotationDays";
/// The start of the current rotation period.
pub(crate) const ROTATION_FROM: &str = "RotationFromMs";
/// Followed by a grant's id.
pub(crate) const GRANT: &str = "Grant/";

/// The rotation period, unless a caller chooses one.
pub(crate) const DEFAULT_ROTATION_DAYS: u32 = 365;

/// A parsed key. It has no `Debug`, because it holds secrets.
pub(crate) struct KmsKey {
    /// The account, the region and the key id.
    pub(crate) location: ResourceKey,
    /// The ARN, the compiled policy and the tags.
    pub(crate) target: Arc<PolicyTarget>,
    pub(crate) status: KeyStatus,
    pub(crate) is_managed: bool,
    /// Oldest first. The last one encrypts.
    pub(crate) materials: Vec<KeyMaterial>,
    /// By id.
    pub(crate) grants: BTreeMap<String, KeyGrant>,
    /// A cache of the key's aliases, with the version of all aliases at which they were read.
    pub(crate) aliases: Mutex<(TypesVersion, Vec<String>)>,
}

impl ParsedResource for KmsKey {
    const TYPE: ResourceType = ResourceType::Key;

    fn parse(record: &ResourceRecord) -> KmsKey {
        let (location, attributes) = (record.key.clone().unwrap_or_default(), &record.attributes);
        let arn = arn(&location);
        let policy = attributes.get(POLICY).map_or("", String::as_str);
        let policy = Some(Arc::new(CompiledPolicy::stored(&arn, policy, PolicyKind::Key)));
        let materials =
            (0..).map_while(|n| KeyMaterial::parse(attributes.get(&KeyMaterial::name(n))?));
        KmsKey {
            location,
            target: Arc::new(PolicyTarget { policy, ..PolicyTarget::new(arn, "", &record.tags) }),
            status: KeyStatus::of(record),
            is_managed: attributes.contains_key(MANAGED_FOR),
            materials: materials.collect(),
            grants: grants(record).collect(),
            aliases: Mutex::default(),
        }
    }
}

impl KmsKey {
    pub(crate) fn arn(&self) -> String {
        self.target.arn.clone()
    }

    pub(crate) fn check_enabled(&self) -> Result<(), KeyError> {
        match self.status.state {
            Some(KeyState::Enabled) => Ok(()),
            _ => self.check_not_pending().and(Err(KeyError::Disabled(self.arn()))),
        }
    }

    pub(crate) fn check_not_pending(&self) -> Result<(), KeyError> {
        match self.status.state {
            Some(KeyState::PendingDeletion) => Err(KeyError::PendingDeletion(self.arn())),
            _ => Ok(()),
        }
    }

    /// Encrypts with the current key material, if the key is enabled.
    pub(crate) fn encrypt(
        &self,
        context: &EncryptionContext,
        plaintext: &[u8],
    ) -> Result<(Vec<u8>, &KeyMaterial), KeyError> {
        self.check_enabled()?;
        let sealed = self.materials.split_last().and_then(|(current, older)| {
            let header = CiphertextHeader {
                account: self.location.account.clone(),
                key_id: self.location.name.clone(),
                material: older.len().try_into().ok()?,
            };
            Some((cipher::seal(&header, &current.secret, context, plaintext)?, current))
        });
        sealed.ok_or_else(|| KeyError::Unavailable(self.arn()))
    }

    /// Decrypts with the key material that the ciphertext names, if the key is enabled.
    pub(crate) fn decrypt(
        &self,
        context: &EncryptionContext,
        ciphertext: &[u8],
    ) -> Result<(Vec<u8>, &KeyMaterial), KeyError> {
        self.check_enabled()?;
        let opened = CiphertextHeader::parse(ciphertext).and_then(|header| {
            let material = self.materials.get(usize::from(header.material))?;
            Some((cipher::open(&material.secret, context, ciphertext)?, material))
        });
        opened.ok_or_else(|| KeyError::InvalidCiphertext(self.arn()))
    }

    /// The change that adds a key material.
    pub(crate) fn rotation(&self, now: Millis, cause: RotationType) -> AttributeStrings {
        let material = format!("{} {} {cause}", KeyMaterial::generate(), now.0);
        AttributeStrings::from([(KeyMaterial::name(self.materials.len()), material)])
    }
}

/// A key's state and its dates. Reading it compiles no policy.
#[derive(Clone, Copy)]
pub(crate) struct KeyStatus {
    /// `None` once the key is deleted.
    pub(crate) state: Option<KeyState>,
    pub(crate) delete_at: Option<Millis>,
    /// The period in days and the next date, if automatic rotation is on.
    pub(crate) rotation: Option<(u32, Millis)>,
}

impl KeyStatus {
    pub(crate) fn of(record: &ResourceRecord) -> KeyStatus {
        let text = |name| record.attributes.get(name).map_or("", String::as_str);
        let time = |name| text(name).parse().ok().map(Millis);
        let rotation = text(ROTATION_DAYS).parse().ok().zip(time(ROTATION_FROM));
        KeyStatus {
            state: KeyState::parse(text(STATE)),
            delete_at: time(DELETE_AT),
            rotation: rotation.map(|(period, from)| (period, from.after(days(period)))),
        }
    }
}

/// One secret of a key. Rotation adds another, and keeps the old ones for decryption.
pub(crate) struct KeyMaterial {
    secret: KeySecret,
    /// Random, and not derived from the secret.
    pub(crate) id: String,
    /// `None` for a key's first material.
    pub(crate) rotation: Option<(Millis, RotationType)>,
}

impl KeyMaterial {
    fn name(number: usize) -> String {
        format!("Material/{number}")
    }

    fn generate() -> String {
        let random = || hex::encode(cipher::random(KeySecret::default()));
        format!("{} {}", random(), random())
    }

    fn parse(text: &str) -> Option<KeyMaterial> {
        let mut words = text.split(' ');
        let (secret, id) = (KeySecret::from_hex(words.next()?).ok()?, words.next()?.to_owned());
        let date = words.next().and_then(|date| date.parse().ok()).map(Millis);
        let rotation = date.zip(words.next().and_then(RotationType::parse));
        Some(KeyMaterial { secret, id, rotation })
    }
}

/// The attributes of a new key, with fresh key material.
pub(crate) fn new(policy: &str, description: &str) -> AttributeStrings {
    attributes([
        (POLICY, policy),
        (DESCRIPTION, description),
        (STATE, KeyState::Enabled.name()),
        (&KeyMaterial::name(0), &KeyMaterial::generate()),
    ])
}

/// Attributes from pairs. In a change, an empty value removes the attribute.
pub(crate) fn attributes<const N: usize>(pairs: [(&str, &str); N]) -> AttributeStrings {
    pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).into()
}

/// The grants in a key's record, by id.
pub(crate) fn grants(record: &ResourceRecord) -> impl Iterator<Item = (String, KeyGrant)> {
    record.attributes.iter().filter_map(|(name, json)| {
        Some((name.strip_prefix(GRANT)?.to_owned(), serde_json::from_str(json).ok()?))
    })
}

/// The ARN of a key or of an alias.
pub(crate) fn arn(location: &ResourceKey) -> String {
    let resource = match location.resource_type() {
        ResourceType::Key => &format!("key/{}", location.name),
        _ => &location.name,
    };
    Arn::new("kms", &location.region, &location.account, resource).to_string()
}

pub(crate) fn days(count: u32) -> Millis {
    Millis(u64::from(count) * 24 * 60 * 60 * 1000)
}
