//! The files of the playground, which the feature `page` puts into the tool; see `build.rs`.

use crate::failure::Failure;
use include_dir::Dir;

#[cfg(feature = "page")]
static PAGE: Option<Dir> = Some(include_dir::include_dir!("$HIGHWATER_PAGE"));
#[cfg(not(feature = "page"))]
static PAGE: Option<Dir> = None;

pub(crate) fn files() -> Result<&'static Dir<'static>, Failure> {
    PAGE.as_ref().ok_or_else(|| {
        Failure::new(
            "this `highwater` was built without the playground",
            "install it with `--features page`, or build it with `cargo xtask binary`",
        )
    })
}
