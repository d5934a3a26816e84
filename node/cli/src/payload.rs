//! The data of `send`, `publish`, `put` and `invoke`: an argument, a file or a pipe.

use std::fs::File;
use std::io::{BufRead, BufReader, Read};

use anyhow::{Context, ensure};
use clap::Args;
use node_client::exit::ExitKind;
use serde_json::Value;

use crate::access::SharedAccessFlags;

/// No service takes more than a stream's largest record.
const BYTES_MAX: usize = 10 << 20;
const UNREADABLE: &str = "cannot read the data";

/// Where the data comes from.
#[derive(Args, Debug)]
#[group(skip)]
pub struct PayloadFlags {
    /// The data, or - to read standard input.
    #[arg(required_unless_present = "file")]
    data: Option<String>,
    /// Read the data from this file.
    #[arg(long, conflicts_with = "data")]
    file: Option<String>,
}

impl From<String> for PayloadFlags {
    fn from(argument: String) -> PayloadFlags {
        PayloadFlags { data: Some(argument), file: None }
    }
}

impl PayloadFlags {
    /// All of the data, unchanged.
    pub(crate) fn read(&self) -> anyhow::Result<Vec<u8>> {
        let mut data = Vec::new();
        self.open()?.take(BYTES_MAX as u64 + 1).read_to_end(&mut data).context(UNREADABLE)?;
        ensure!(data.len() <= BYTES_MAX, "the data is larger than 10 MiB");
        Ok(data)
    }

    fn open(&self) -> anyhow::Result<Box<dyn BufRead + '_>> {
        Ok(match (self.file.as_deref(), self.data.as_deref()) {
            (Some("-"), _) | (_, Some("-")) => Box::new(std::io::stdin().lock()),
            (Some(path), _) => {
                let file = File::open(path).with_context(|| format!("cannot open {path}"))?;
                Box::new(BufReader::new(file))
            }
            (None, data) => Box::new(data.unwrap_or_default().as_bytes()),
        })
    }
}

/// The data of one message or record, or of one for each line.
#[derive(Args, Debug)]
#[group(skip)]
pub struct InputPayloads {
    #[command(flatten)]
    payload: PayloadFlags,
    /// Send each line on its own, in order, without its line end. Empty lines are skipped.
    #[arg(long)]
    pub(crate) lines: bool,
}

impl InputPayloads {
    /// Calls `send` for each payload, and prints the output or the line that it returns.
    pub(crate) async fn send(
        &self,
        shared: &SharedAccessFlags,
        mut send: impl AsyncFnMut(Vec<u8>) -> anyhow::Result<(Value, String)>,
    ) -> anyhow::Result<()> {
        if !self.lines {
            let (output, line) = send(self.payload.read()?).await?;
            shared.print(&output, [line]);
            return Ok(());
        }
        let (mut input, mut has_sent) = (self.payload.open()?, false);
        for number in 1_u64.. {
            let sent = match next_line(&mut input).transpose() {
                None => break,
                Some(Ok(line)) if line.is_empty() => continue,
                Some(Ok(line)) => send(line).await,
                Some(Err(error)) => Err(error),
            };
            let (output, line) = match sent {
                Err(error) if has_sent => {
                    let position = format!("stopped at line {number}; the earlier lines were sent");
                    return Err(error.context(ExitKind::Partial.with_message(position)));
                }
                sent => sent?,
            };
            has_sent = true;
            let closed =
                || ExitKind::ClosedPipe.with_message(format!("stopped after line {number}"));
            ensure!(shared.print_item(&output, &line), closed());
        }
        Ok(())
    }
}

fn next_line(input: &mut impl BufRead) -> anyhow::Result<Option<Vec<u8>>> {
    let mut line = Vec::new();
    let count =
        input.take(BYTES_MAX as u64 + 1).read_until(b'\n', &mut line).context(UNREADABLE)?;
    ensure!(count <= BYTES_MAX, "a line is longer than 10 MiB");
    if line.pop_if(|byte| *byte == b'\n').is_some() {
        line.pop_if(|byte| *byte == b'\r');
    }
    Ok((count > 0).then_some(line))
}

/// Queues and topics take only text.
pub(crate) fn utf8(data: Vec<u8>) -> anyhow::Result<String> {
    String::from_utf8(data).ok().context("a message must be UTF-8 text; encode it with base64")
}
