//! The questions that a node answers.

use node_core::routing::router::{Answerer, NodeQuestion, answer_as};
use raft::peers::pb::ServiceMessage;

use crate::AdminService;

impl Answerer for AdminService {
    const SERVICE: &'static str = api_admin::SERVICE.signing_name;
    const IS_WORTH_CONNECTING: bool = false;
}

/// `None` for a question that this node does not know or cannot read.
pub(crate) async fn answer(
    admin: &AdminService,
    request: ServiceMessage,
) -> Option<ServiceMessage> {
    macro_rules! questions {
        ($($type:ty,)*) => {
            $(if request.head == <$type>::NAME {
                return answer_as::<$type>(admin, request).await;
            })*
        };
    }
    questions! {
        crate::overview::ReportQueues,
        crate::overview::SurveyScope,
        crate::queues::AskReport,
        crate::queues::PeekRead,
        crate::queues::WakeReplica,
        crate::events::ReadJournal,
        crate::streams::MeasureLag,
        crate::streams::SurveyStream,
        crate::topics::CountDeliveries,
        crate::topics::ListSubscriptions,
        crate::topics::ReadArchive,
        crate::topics::SeekArchive,
    }
    None
}
