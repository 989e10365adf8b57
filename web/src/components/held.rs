//! Reasons come a moment after their run. Until then the last one stays, so that nothing flickers
//! while a value is dragged.

use yew::prelude::*;

/// The value, or else the last one with the class that soon hides it.
#[hook]
pub(crate) fn use_held<T>(value: Option<T>) -> (Option<T>, Option<&'static str>)
where
    T: Clone + 'static,
{
    let last = use_mut_ref(|| None);
    let class = value.is_none().then_some("outdated");
    let shown = value.or_else(|| last.take());
    last.replace(shown.clone());
    (shown, class)
}
