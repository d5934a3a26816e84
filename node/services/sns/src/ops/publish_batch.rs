//! PublishBatch.

use api_sns::publish_batch::{Entry, Failed, Input, Output, Sent};

use super::{Context, Result, find_topic, protect, publish};

pub(super) async fn publish_batch(context: &Context<'_>, input: Input) -> Result<Output> {
    let topic = find_topic(context, &input.topic).await?;
    let mut output = Output::default();
    let (mut ids, mut messages) = (Vec::new(), Vec::new());
    for Entry { id, content } in input.prepare(&topic.settings)? {
        let admitted = match content {
            Ok(message) => protect::admit(context, &topic, message).await,
            Err(error) => Err(error),
        };
        match admitted {
            Ok(message) => {
                ids.push(id);
                messages.push(message);
            }
            Err(error) => output.failed.push(Failed::new(id, &error)),
        }
    }
    if messages.is_empty() {
        return Ok(output);
    }
    let added = publish::add(context, &topic, messages).await?;
    let sent = ids.into_iter().zip(added).map(|(id, added)| Sent {
        id,
        message_id: added.id,
        sequence_number: added.sequence,
    });
    output.successful.extend(sent);
    Ok(output)
}
