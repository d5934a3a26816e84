//! The requests that are not in AWS's models. The service claims them by their paths.

use api_wire::protocol::ByteStream;
use http::request::Parts;
use node_core::service::{PendingResponse, StreamingRequest, StreamingService};

use crate::{VideoService, capture, play};

pub(crate) fn claims(head: &Parts) -> bool {
    capture::claims(head) || play::claims(head)
}

impl StreamingService for VideoService {
    fn answer<'a>(
        &'a self,
        arrival: &'a StreamingRequest<'a>,
        _: ByteStream,
    ) -> PendingResponse<'a> {
        if play::claims(arrival.head) {
            Box::pin(play::serve(self, arrival))
        } else {
            Box::pin(capture::put_media(self, arrival))
        }
    }
}
