//! Operations that are not served yet.

use api_video::*;

use crate::{Context, Result};

pub(crate) async fn get_media(_: &Context<'_>, _: GetMediaInput) -> Result<()> {
    Err(errors::invalid("GetMedia is not served yet."))
}

pub(crate) async fn list_fragments(_: &Context<'_>, _: ListFragmentsInput) -> Result<()> {
    Err(errors::invalid("ListFragments is not served yet."))
}

pub(crate) async fn get_media_for_fragment_list(
    _: &Context<'_>,
    _: GetMediaForFragmentListInput,
) -> Result<()> {
    Err(errors::invalid("GetMediaForFragmentList is not served yet."))
}

pub(crate) async fn get_images(_: &Context<'_>, _: GetImagesInput) -> Result<()> {
    Err(errors::invalid("GetImages is not served yet."))
}
