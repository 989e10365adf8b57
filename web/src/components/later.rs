//! Parts of the page that a phone's first screen doesn't have. A release loads their code after
//! that screen, as a file of its own (`web/js/split.mjs`).

use crate::store::{Code, use_ui};
use yew::functional::{FunctionProvider, Hook, HookContext};
use yew::prelude::*;

/// The component `C`, once its code has loaded: `<Later<Charts> {time} />`.
#[component]
pub fn Later<C: FunctionProvider + 'static>(props: &C::Properties) -> HtmlResult {
    let (ui, _) = use_ui();
    // The hooks of `C` are added behind this one's, and stay. Yew's debug build rejects a changing
    // number of hooks; debug builds aren't split, so they draw at once.
    use_body::<C>((ui.code == Code::Complete || cfg!(debug_assertions)).then_some(props))
}

/// Runs a function component as part of this one, if it gets properties. A component of its own
/// would add to the first file.
fn use_body<C: FunctionProvider>(props: Option<&C::Properties>) -> Body<'_, C> {
    Body(props)
}

struct Body<'a, C: FunctionProvider>(Option<&'a C::Properties>);

impl<C: FunctionProvider> Hook for Body<'_, C> {
    type Output = HtmlResult;

    fn run(self, context: &mut HookContext) -> HtmlResult {
        self.0.map_or_else(|| Ok(Html::default()), |props| draw::<C>(context, props))
    }
}

/// The second file has this function, and everything that only it calls.
#[inline(never)]
fn draw<C: FunctionProvider>(context: &mut HookContext, props: &C::Properties) -> HtmlResult {
    C::run(context, props)
}
