//! The questions that a node answers.

use raft::peers::pb::ServiceMessage;

use crate::Admin;
use crate::nodes::{Question, message};

/// `None` for a question that this node does not know or cannot read.
pub(crate) async fn answer(admin: &Admin, asked: ServiceMessage) -> Option<ServiceMessage> {
    // Until its first yield, an answer holds up the other calls on its link.
    tokio::task::yield_now().await;
    macro_rules! questions {
        ($($type:ty,)*) => {
            $(if asked.head == <$type>::NAME {
                let question: $type = serde_json::from_slice(&asked.payload).ok()?;
                return message("", &question.answer(admin).await?);
            })*
        };
    }
    questions! {
        crate::overview::ReportQueues,
        crate::overview::SurveyScope,
        crate::queues::AskReport,
        crate::queues::Read,
        crate::queues::Wake,
        crate::events::ReadJournal,
        crate::streams::MeasureLag,
        crate::streams::SurveyStream,
        crate::topics::CountDeliveries,
        crate::topics::ListSubscriptions,
        crate::topics::ReadArchive,
    }
    None
}
