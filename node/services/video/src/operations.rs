//! Finds each operation's handler by its name.

use crate::VideoService;
use crate::control::*;
use crate::images::*;
use crate::notifications::*;
use crate::play::*;
use crate::read::*;

api_video::with_handlers!(node_core::handlers! {
    VideoService serves api_video;
});
