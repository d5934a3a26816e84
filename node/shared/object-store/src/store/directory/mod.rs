//! The store of `millrace dev`: files in one directory, for one process.
//!
//! An object is `BUCKET/objects/HASH`, where the hash is that of its key. A part is
//! `BUCKET/uploads/ID/NUMBER`, and part 0 has the upload's key and headers. A file is written in
//! `.incoming`, synced and renamed. Each call runs on a blocking thread.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fmt, fs, io};

use api_s3::{Operation, errors, xml};
use api_wire::error::ApiError;
use api_wire::protocol::Body;
use api_wire::signature::payload_hash;
use bytes::Bytes;
use futures::StreamExt;
use futures::future::BoxFuture;
use http::{Response, StatusCode};
use parking_lot::Mutex;
use raft::env::Env;
use tokio::sync::mpsc;

use super::{ObjectStore, StoreRequest};

mod file;
mod listing;
mod objects;
mod uploads;

const INCOMING: &str = ".incoming";

/// A store in a directory. It is neither replicated nor encrypted.
#[derive(Clone)]
pub struct DirectoryStore {
    root: PathBuf,
    env: Env,
    /// Held from a write's condition to its effect.
    changing: Arc<Mutex<()>>,
}

impl fmt::Debug for DirectoryStore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.root.fmt(f)
    }
}

impl DirectoryStore {
    /// Opens or creates the store, and removes the files of interrupted writes.
    ///
    /// # Errors
    /// If the directory is not writable.
    pub fn open(root: PathBuf, env: &Env) -> io::Result<DirectoryStore> {
        existing(fs::remove_dir_all(root.join(INCOMING)))?;
        fs::create_dir_all(root.join(INCOMING))?;
        Ok(DirectoryStore { root, env: env.clone(), changing: Arc::default() })
    }
}

impl ObjectStore for DirectoryStore {
    fn call(&self, mut request: StoreRequest) -> BoxFuture<'_, Result<Response<Body>, ApiError>> {
        Box::pin(async move {
            let mut pieces = std::mem::take(&mut request.body).into_stream();
            let (sender, mut receiver) = mpsc::channel(1);
            let job = Job { bucket: self.root.join(&request.bucket), store: self.clone(), request };
            let done = tokio::task::spawn_blocking(move || {
                // A body ends with `None`. A channel that just closes means a cancelled call.
                let cancelled = || Some(Err(errors::incomplete_body()));
                job.run(&mut std::iter::from_fn(|| {
                    receiver.blocking_recv().unwrap_or_else(cancelled)
                }))
            });
            loop {
                let piece = pieces.next().await;
                let is_last = !matches!(piece, Some(Ok(_)));
                if sender.send(piece).await.is_err() || is_last {
                    break;
                }
            }
            drop(sender);
            done.await.map_err(errors::store_failed)?.map_err(|failure| failure.0)
        })
    }
}

/// One call.
struct Job {
    store: DirectoryStore,
    bucket: PathBuf,
    request: StoreRequest,
}

type Data<'a> = &'a mut dyn Iterator<Item = Result<Bytes, ApiError>>;
type Reply = Result<Response<Body>, Failure>;

/// S3's error, which an I/O error converts to.
struct Failure(ApiError);

impl From<ApiError> for Failure {
    fn from(error: ApiError) -> Failure {
        Failure(error)
    }
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Failure {
        Failure(errors::store_failed(error))
    }
}

impl Job {
    fn run(&self, data: Data<'_>) -> Reply {
        use Operation::*;
        let mut document = || Ok::<_, ApiError>(data.collect::<Result<Vec<_>, _>>()?.concat());
        match self.request.operation {
            CreateBucket => self.create_bucket(),
            _ if !self.bucket.join("objects").try_exists()? => Err(errors::no_such_bucket().into()),
            // The only encryption is AWS's default, which must not fail a deployment.
            HeadBucket | PutBucketEncryption => Ok(Response::default()),
            DeleteBucket => self.delete_bucket(),
            ListObjects => self.list_objects(),
            PutObject => self.put_object(data),
            CopyObject => self.copy_object(),
            GetObject | HeadObject => self.get_object(),
            DeleteObject => self.delete_object(),
            GetObjectTagging => Ok(xml::reply("Tagging", xml::tagging(self.object()?.meta.tags))),
            PutObjectTagging => self.set_tags(xml::tags(&document()?, xml::OBJECT_TAGS_MAX)?),
            DeleteObjectTagging => self.set_tags(Default::default()).map(|_| no_content()),
            CreateMultipartUpload => self.create_upload(),
            UploadPart => objects::stored(&self.add_part(data)?),
            CompleteMultipartUpload => self.complete_upload(&xml::parse(&document()?)?),
            AbortMultipartUpload => self.abort_upload(),
            ListParts => self.list_parts(),
            ListMultipartUploads => self.list_uploads(),
            other => Err(errors::not_implemented(other.spec().name).into()),
        }
    }

    fn create_bucket(&self) -> Reply {
        let _changing = self.store.changing.lock();
        for name in ["uploads", "objects"] {
            fs::create_dir_all(self.bucket.join(name))?;
        }
        sync_parent(&self.bucket.join("objects"))?;
        sync_parent(&self.bucket)?;
        Ok(Response::default())
    }

    fn delete_bucket(&self) -> Reply {
        let _changing = self.store.changing.lock();
        // This fails if an object has been written since the gateway looked.
        fs::remove_dir(self.bucket.join("objects"))?;
        fs::remove_dir_all(&self.bucket)?;
        sync_parent(&self.bucket)?;
        Ok(no_content())
    }

    fn path_of(&self, bucket: &str, key: &str) -> PathBuf {
        self.store.root.join(bucket).join("objects").join(payload_hash(key.as_bytes()))
    }

    /// The file of the request's object.
    fn path(&self) -> PathBuf {
        self.path_of(&self.request.bucket, &self.request.key)
    }

    fn header(&self, name: &str) -> Option<&str> {
        api_s3::input::header(&self.request.headers, name)
    }

    /// The length of a page, by this parameter. S3's limit and default is 1,000.
    fn page_length(&self, parameter: &str) -> usize {
        self.request.parameter(parameter).parse().unwrap_or(usize::MAX).min(1000)
    }

    /// A random name. Later ones sort higher.
    fn fresh_name(&self) -> String {
        let env = &self.store.env;
        format!("{:012x}{:016x}", env.clock.now().0, env.random.next_u64())
    }
}

fn names_in(directory: &Path) -> io::Result<Vec<String>> {
    let entries = fs::read_dir(directory)?;
    entries.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect()
}

/// Turns the error for a missing file into `None`.
fn existing<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}

fn sync_parent(path: &Path) -> io::Result<()> {
    fs::File::open(path.parent().unwrap_or(path))?.sync_all()
}

fn no_content() -> Response<Body> {
    let mut response = Response::default();
    *response.status_mut() = StatusCode::NO_CONTENT;
    response
}
