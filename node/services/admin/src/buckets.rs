//! `AssignBucket`: gives a bucket of the object store to an account.

use api_admin::{BucketAssignment, Empty};
use api_wire::error::ApiError;

use crate::Context;

pub(crate) async fn assign_bucket(
    context: &Context<'_>,
    input: BucketAssignment,
) -> Result<Empty, ApiError> {
    context.service.objects.assign(context, &input.bucket, &input.account).await?;
    Ok(Empty {})
}
