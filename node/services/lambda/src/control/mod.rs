//! The operations that manage functions.

pub(crate) async fn unserved(
    _: &crate::Context<'_>,
    _: api_lambda::ListFunctionsInput,
) -> Result<api_lambda::Done, api_wire::error::ApiError> {
    Err(api_wire::error::internal_failure())
}
