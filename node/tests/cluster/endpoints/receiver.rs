//! An HTTP endpoint that notes what it gets, and answers as it is told.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;

use harness::poll;
use parking_lot::Mutex;

use super::LIMIT;

/// Stands for no answer.
const SILENCE: u16 = 0;

/// A request that came.
#[derive(Clone, Debug)]
pub(super) struct ReceivedPost {
    path: String,
    /// With names in lower case.
    headers: BTreeMap<String, String>,
    body: String,
    pub(super) status: u16,
    /// Whether a test has asked for it.
    seen: bool,
}

impl ReceivedPost {
    pub(super) fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name).map(String::as_str)
    }

    pub(super) fn json(&self) -> serde_json::Value {
        serde_json::from_str(&self.body).unwrap()
    }
}

#[derive(Default)]
struct State {
    posts: Vec<ReceivedPost>,
    /// What paths answer, if not 200.
    statuses: BTreeMap<String, u16>,
    /// The bodies of their answers, if not "ok".
    bodies: BTreeMap<String, &'static str>,
    /// The challenges with which paths answer requests without credentials.
    challenges: BTreeMap<String, &'static str>,
}

/// The endpoint. Its threads end with the test.
pub(super) struct TestEndpoint {
    address: SocketAddr,
    state: Arc<Mutex<State>>,
}

impl TestEndpoint {
    pub(super) fn start() -> TestEndpoint {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap();
        let state = Arc::new(Mutex::new(State::default()));
        let shared = state.clone();
        std::thread::spawn(move || {
            for stream in listener.incoming().map_while(Result::ok) {
                let state = shared.clone();
                std::thread::spawn(move || serve(&stream, &state));
            }
        });
        TestEndpoint { address, state }
    }

    pub(super) fn address(&self) -> SocketAddr {
        self.address
    }

    pub(super) fn url(&self, path: &str) -> String {
        format!("http://{}{path}", self.address)
    }

    /// From now on, a path answers this.
    pub(super) fn answer(&self, path: &str, status: u16) {
        self.state.lock().statuses.insert(path.to_owned(), status);
    }

    /// From now on, a path answers with this body.
    pub(super) fn answer_with(&self, path: &str, body: &'static str) {
        self.state.lock().bodies.insert(path.to_owned(), body);
    }

    /// From now on, a path answers requests without credentials with this challenge.
    pub(super) fn challenge(&self, path: &str, challenge: &'static str) {
        self.state.lock().challenges.insert(path.to_owned(), challenge);
    }

    /// All requests that have come to a path.
    pub(super) fn posts(&self, path: &str) -> Vec<ReceivedPost> {
        let state = self.state.lock();
        state.posts.iter().filter(|post| post.path == path).cloned().collect()
    }

    /// From now on, a path takes requests and answers none.
    pub(super) fn keep_waiting(&self, path: &str) {
        self.answer(path, SILENCE);
    }

    /// The next message of a type at a path, whatever it was answered.
    pub(super) fn next(&self, path: &str, message_type: &str) -> ReceivedPost {
        let description = format!("a {message_type} at {path}");
        let next = poll::until(LIMIT, &description, || {
            let mut state = self.state.lock();
            let is_next = |post: &&mut ReceivedPost| {
                let is_of_type = post.header("x-amz-sns-message-type") == Some(message_type);
                !post.seen && post.path == path && is_of_type
            };
            let next = state.posts.iter_mut().find(is_next)?;
            next.seen = true;
            Some(next.clone())
        });
        next.unwrap_or_else(|reason| panic!("{reason}; there were {:?}", self.state.lock().posts))
    }

    /// Whether anything has come to a path.
    pub(super) fn has_received(&self, path: &str) -> bool {
        self.state.lock().posts.iter().any(|post| post.path == path)
    }

    /// The texts of all notifications that a path has taken.
    pub(super) fn accepted_messages(&self, path: &str) -> Vec<String> {
        let state = self.state.lock();
        let accepted_messages =
            state.posts.iter().filter(|post| post.path == path && post.status == 200);
        let texts =
            accepted_messages.filter_map(|post| Some(post.json()["Message"].as_str()?.to_owned()));
        texts.collect()
    }
}

/// Serves a connection, request by request.
fn serve(stream: &TcpStream, state: &Mutex<State>) {
    let mut reader = BufReader::new(stream);
    while let Some(mut post) = read(&mut reader) {
        let mut head = String::new();
        let body = {
            let mut state = state.lock();
            post.status = state.statuses.get(&post.path).copied().unwrap_or(200);
            if let Some(challenge) = state.challenges.get(&post.path)
                && post.header("authorization").is_none()
            {
                (post.status, head) = (401, format!("www-authenticate: {challenge}\r\n"));
            }
            state.posts.push(post.clone());
            state.bodies.get(&post.path).copied().unwrap_or("ok")
        };
        if post.status == SILENCE {
            continue;
        }
        head += &format!("content-length: {}\r\n", body.len());
        let answer = format!("HTTP/1.1 {} Told\r\n{head}\r\n{body}", post.status);
        if (&*stream).write_all(answer.as_bytes()).is_err() {
            return;
        }
    }
}

fn read(reader: &mut impl BufRead) -> Option<ReceivedPost> {
    let mut lines = Vec::new();
    loop {
        let mut line = String::new();
        reader.read_line(&mut line).ok().filter(|bytes| *bytes > 0)?;
        match line.trim_end() {
            "" => break,
            line => lines.push(line.to_owned()),
        }
    }
    let path = lines.first()?.split(' ').nth(1)?.to_owned();
    let headers = lines.iter().skip(1).filter_map(|line| line.split_once(':'));
    let headers: BTreeMap<String, String> =
        headers.map(|(name, value)| (name.to_lowercase(), value.trim().to_owned())).collect();
    let mut body = vec![0; headers.get("content-length")?.parse().ok()?];
    reader.read_exact(&mut body).ok()?;
    Some(ReceivedPost {
        path,
        headers,
        body: String::from_utf8(body).ok()?,
        status: 0,
        seen: false,
    })
}
