//! The cryptographic operations. They change nothing.

use api_kms::*;
use api_wire::error::ApiError;
use api_wire::types::Blob;
use raft::command::catalog::{ResourceKey, ResourceType};

use super::permissions::KeyAction;
use super::{Context, Result, grants, key_error, key_ref};
use crate::cipher::{self, CiphertextHeader};
use crate::key::{self, KmsKey};
use crate::permission::{GrantContext, KeyPermission};

const ALGORITHM: Option<EncryptionAlgorithmSpec> = Some(EncryptionAlgorithmSpec::SymmetricDefault);
const SAME_KEY: &str = "kms:ReEncryptOnSameKey";

type Pairs = Option<EncryptionContext>;

pub(super) async fn encrypt(context: &Context<'_>, input: EncryptInput) -> Result<EncryptOutput> {
    checks::algorithm(input.encryption_algorithm)?;
    grants::check_tokens(&input.grant_tokens)?;
    let key = encryption(context, &input.key_id, &input.encryption_context)?.key(context).await?;
    let (ciphertext, _) = seal(&key, &input.encryption_context, &input.plaintext)?;
    checks::dry_run(input.dry_run)?;
    Ok(EncryptOutput {
        ciphertext_blob: Some(ciphertext),
        key_id: Some(key.arn()),
        encryption_algorithm: ALGORITHM,
    })
}

pub(super) async fn decrypt(context: &Context<'_>, input: DecryptInput) -> Result<DecryptOutput> {
    checks::not_given(&[
        ("Recipient", input.recipient.is_some()),
        ("DryRunModifiers", input.dry_run_modifiers.is_some()),
    ])?;
    checks::algorithm(input.encryption_algorithm)?;
    grants::check_tokens(&input.grant_tokens)?;
    let key = decryption(context, &input)?.key(context).await?;
    let (plaintext, material) = open(&key, &input.encryption_context, &input.ciphertext_blob)?;
    checks::dry_run(input.dry_run)?;
    Ok(DecryptOutput {
        key_id: Some(key.arn()),
        plaintext: Some(plaintext),
        encryption_algorithm: ALGORITHM,
        key_material_id: Some(material),
        ciphertext_for_recipient: None,
    })
}

pub(super) async fn re_encrypt(
    context: &Context<'_>,
    input: ReEncryptInput,
) -> Result<ReEncryptOutput> {
    checks::not_given(&[("DryRunModifiers", input.dry_run_modifiers.is_some())])?;
    checks::algorithm(input.source_encryption_algorithm)?;
    checks::algorithm(input.destination_encryption_algorithm)?;
    grants::check_tokens(&input.grant_tokens)?;
    let [from, to] = re_encryption(context, &input)?;
    let (source, destination) = (from.key(context).await?, to.key(context).await?);
    // An alias has moved, so the policies saw a wrong condition key. SDKs retry this error.
    if to.permission.keys.get(SAME_KEY) != [(source.location == destination.location).to_string()] {
        return Err(api_wire::error::service_unavailable());
    }
    let (plaintext, old) = open(&source, &input.source_encryption_context, &input.ciphertext_blob)?;
    let (ciphertext, new) = seal(&destination, &input.destination_encryption_context, &plaintext)?;
    checks::dry_run(input.dry_run)?;
    Ok(ReEncryptOutput {
        ciphertext_blob: Some(ciphertext),
        source_key_id: Some(source.arn()),
        key_id: Some(destination.arn()),
        source_encryption_algorithm: ALGORITHM,
        destination_encryption_algorithm: ALGORITHM,
        source_key_material_id: Some(old),
        destination_key_material_id: Some(new),
    })
}

pub(super) async fn generate_data_key(
    context: &Context<'_>,
    input: GenerateDataKeyInput,
) -> Result<GenerateDataKeyOutput> {
    checks::not_given(&[("Recipient", input.recipient.is_some())])?;
    grants::check_tokens(&input.grant_tokens)?;
    let plaintext = random(checks::data_key_bytes(input.key_spec, input.number_of_bytes)?);
    let key = encryption(context, &input.key_id, &input.encryption_context)?.key(context).await?;
    let (ciphertext, material) = seal(&key, &input.encryption_context, &plaintext)?;
    checks::dry_run(input.dry_run)?;
    Ok(GenerateDataKeyOutput {
        ciphertext_blob: Some(ciphertext),
        plaintext: Some(plaintext),
        key_id: Some(key.arn()),
        key_material_id: Some(material),
        ciphertext_for_recipient: None,
    })
}

pub(super) async fn generate_data_key_without_plaintext(
    context: &Context<'_>,
    input: GenerateDataKeyWithoutPlaintextInput,
) -> Result<GenerateDataKeyWithoutPlaintextOutput> {
    grants::check_tokens(&input.grant_tokens)?;
    let plaintext = random(checks::data_key_bytes(input.key_spec, input.number_of_bytes)?);
    let key = encryption(context, &input.key_id, &input.encryption_context)?.key(context).await?;
    let (ciphertext, material) = seal(&key, &input.encryption_context, &plaintext)?;
    checks::dry_run(input.dry_run)?;
    Ok(GenerateDataKeyWithoutPlaintextOutput {
        ciphertext_blob: Some(ciphertext),
        key_id: Some(key.arn()),
        key_material_id: Some(material),
    })
}

pub(super) async fn generate_random(
    _: &Context<'_>,
    input: GenerateRandomInput,
) -> Result<GenerateRandomOutput> {
    checks::not_given(&[
        ("Recipient", input.recipient.is_some()),
        ("CustomKeyStoreId", input.custom_key_store_id.is_some()),
    ])?;
    let bytes =
        input.number_of_bytes.ok_or_else(|| errors::invalid("NumberOfBytes is required."))?;
    Ok(GenerateRandomOutput {
        plaintext: Some(random(bytes as usize)),
        ciphertext_for_recipient: None,
    })
}

/// The use of a key by an operation that only encrypts.
pub(super) fn encryption<'a>(
    context: &Context<'_>,
    id: &str,
    pairs: &'a Pairs,
) -> Result<KeyAction<'a>> {
    usage(context.call.operation.0.name, id, pairs)
}

pub(super) fn decryption<'a>(
    context: &Context<'_>,
    input: &'a DecryptInput,
) -> Result<KeyAction<'a>> {
    let arn = key_of(&input.ciphertext_blob, context.call.caller.region.as_str())?;
    usage("Decrypt", input.key_id.as_ref().unwrap_or(&arn), &input.encryption_context)
}

/// The uses of the source key and of the destination key.
pub(super) fn re_encryption<'a>(
    context: &Context<'_>,
    input: &'a ReEncryptInput,
) -> Result<[KeyAction<'a>; 2]> {
    let arn = key_of(&input.ciphertext_blob, context.call.caller.region.as_str())?;
    let (from, to) = (input.source_key_id.as_ref().unwrap_or(&arn), &input.destination_key_id);
    let mut both = [
        usage("ReEncryptFrom", from, &input.source_encryption_context)?,
        usage("ReEncryptTo", to, &input.destination_encryption_context)?,
    ];
    let find = |id: &str| Some(context.service.store.find(key_ref(context, id).ok()?).ok()?.arn());
    let is_same = find(from) == find(to);
    for one in &mut both {
        one.permission.keys.add(SAME_KEY, is_same.to_string());
    }
    Ok(both)
}

fn usage<'a>(operation: &'a str, id: &str, pairs: &'a Pairs) -> Result<KeyAction<'a>> {
    let detail = GrantContext::Context(checks::context(pairs)?);
    Ok(KeyAction::new(id, KeyPermission::new(operation, detail)))
}

/// The ARN of the key that a ciphertext names.
fn key_of(ciphertext: &Blob, region: &str) -> Result<String> {
    // Ciphertexts of AWS start with the same byte, but seldom go on like the id of a key.
    let header =
        CiphertextHeader::parse(&ciphertext.0).filter(|header| is_random_uuid(&header.key_id));
    let header = header.ok_or_else(errors::invalid_ciphertext)?;
    Ok(key::arn(&ResourceKey::new(ResourceType::Key, &header.account, region, &header.key_id)))
}

fn is_random_uuid(id: &str) -> bool {
    uuid::Uuid::try_parse(id)
        .is_ok_and(|id| id.get_version_num() == 4 && id.get_variant() == uuid::Variant::RFC4122)
}

/// The ciphertext, and the id of its key material.
fn seal(key: &KmsKey, pairs: &Pairs, plaintext: &Blob) -> Result<(Blob, String)> {
    let (bytes, material) =
        key.encrypt(checks::context(pairs)?, &plaintext.0).map_err(key_error)?;
    Ok((Blob(bytes.into()), material.id.clone()))
}

/// The plaintext, and the id of its key material.
fn open(key: &KmsKey, pairs: &Pairs, ciphertext: &Blob) -> Result<(Blob, String)> {
    if key_of(ciphertext, &key.location.region)? != key.target.arn {
        let message =
            "The key ID in the request does not identify a CMK that can perform this operation.";
        return Err(ApiError::new(&specs::INCORRECT_KEY, message));
    }
    let (bytes, material) =
        key.decrypt(checks::context(pairs)?, &ciphertext.0).map_err(key_error)?;
    Ok((Blob(bytes.into()), material.id.clone()))
}

fn random(bytes: usize) -> Blob {
    Blob(cipher::random(vec![0; bytes]).into())
}
