//! Small pictures on buttons, drawn so that they do not depend on the reader's fonts.

use crate::view::Icon;
use yew::prelude::*;

/// The outline on a grid of 16 by 16, and whether it is filled.
fn path(icon: Icon) -> (&'static str, bool) {
    match icon {
        Icon::Play => ("M4 2.5v11l9.5-5.5z", true),
        Icon::Pause => ("M4 2.5h3v11h-3zM9 2.5h3v11h-3z", true),
        Icon::Previous => ("M12.5 3v10l-7.5-5zM3 3h1.6v10h-1.6z", true),
        Icon::Next => ("M3.5 3v10l7.5-5zM11.4 3h1.6v10h-1.6z", true),
        Icon::Crash => ("M9 1.5l-5.5 8h4l-.8 5 5.8-8h-4.2z", true),
        Icon::Slow => ("M1.5 8c2.2-5 4.3-5 6.5 0s4.3 5 6.5 0", false),
        Icon::Language => ("M2 8h12M8 2c-4 4-4 8 0 12M8 2c4 4 4 8 0 12M8 2a6 6 0 1 0 .01 0", false),
        Icon::Down => ("M4 6l4 4 4-4", false),
        Icon::Close => ("M3.5 3.5l9 9M12.5 3.5l-9 9", false),
        Icon::Edit => ("M3 13l.6-2.8 7.6-7.6 2.2 2.2-7.6 7.6zM10 4l2 2", false),
        Icon::Delete => ("M3 4.5h10M6.2 4.5v-2h3.6v2M4.5 4.5l.6 9h5.8l.6-9M8 7v4", false),
        Icon::Open => ("M9 2.5h4.5v4.5M13 3l-6 6M6.5 3.5h-4v10h10v-4", false),
    }
}

/// Draws an icon; screen readers pass it by.
pub(crate) fn icon(icon: Icon) -> Html {
    let (path, filled) = path(icon);
    let (fill, stroke) = if filled { ("currentColor", "none") } else { ("none", "currentColor") };
    html! {
        <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true" fill={fill}
            stroke={stroke} stroke-width="1.7" stroke-linecap="round" stroke-linejoin="round">
            <path d={path} />
        </svg>
    }
}
