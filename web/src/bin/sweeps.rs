//! The tables as a program of their own: `web/js/src/sweeping.js` calls these functions.

use highwater_web::table;
use highwater_web_messages::sweep::Errand;
use highwater_web_messages::wire::{decode, encode};
use highwater_web_sweeps::{Job, Task, safety};
use highwater_words::Lang;
use js_sys::Function;
use wasm_bindgen::prelude::*;

fn lang(tag: &str) -> Lang {
    Lang::from_tag(tag).unwrap_or_default()
}

/// Loads the file of the language with this tag. This comes before everything else.
///
/// # Errors
/// If the texts are from another build.
#[wasm_bindgen]
pub fn load(tag: &str, texts: String) -> Result<(), JsError> {
    match highwater_words::is_loaded(lang(tag)) || highwater_words::load(lang(tag), texts.leak()) {
        true => Ok(()),
        false => Err(JsError::new("the texts are from another version")),
    }
}

/// Draws into `root`. `tell` takes the bytes of each `Msg` for the page. `changed` is called when
/// the jobs may be others.
#[wasm_bindgen]
pub fn start(root: web_sys::Element, tell: Function, changed: Function) {
    table::start(root, tell, changed);
}

/// Takes an `Option<Frame>`.
#[wasm_bindgen]
pub fn show(frame: &[u8]) {
    table::show(decode(frame));
}

/// Draws the cells that have been finished.
#[wasm_bindgen]
pub fn refresh() {
    table::refresh();
}

#[wasm_bindgen(getter_with_clone)]
pub struct Numbered {
    pub number: u32,
    pub job: Vec<u8>,
}

#[wasm_bindgen(js_name = nextJob)]
pub fn next_job() -> Option<Numbered> {
    let (number, job) = table::session(|it| it.next_job())?;
    Some(Numbered { number, job: encode(&Errand::Cell(job)) })
}

#[wasm_bindgen]
pub fn keeps(number: u32) -> bool {
    table::session(|it| it.keeps(number))
}

#[wasm_bindgen]
pub fn finish(number: u32, cell: Option<Vec<u8>>) {
    table::session(|it| it.finish(number, cell.map(|bytes| decode(&bytes))));
}

/// A job or a question that is under way.
#[wasm_bindgen]
pub struct Work(Task<Vec<u8>, ()>);

#[wasm_bindgen]
impl Work {
    /// Takes an `Errand`.
    #[wasm_bindgen(constructor)]
    pub fn new(job: &[u8], tag: &str) -> Work {
        let (lang, job) = (lang(tag), decode::<Errand<Job>>(job));
        Work(Task::new((), async move |_| match job {
            Errand::Question(question) => encode(&safety::answer(&question).await),
            Errand::Cell(job) => encode(&job.run(lang).await),
        }))
    }

    /// Works for as long as `spare` returns true. Returns the cell or the answer once it is done.
    #[wasm_bindgen(js_name = carryOn)]
    pub fn carry_on(&mut self, spare: &Function) -> Option<Vec<u8>> {
        let mut spare = || spare.call0(&JsValue::NULL).is_ok_and(|spare| spare.is_truthy());
        self.0.carry_on(&mut spare)
    }
}

fn main() {
    yew::set_custom_panic_hook(Box::new(|info| wasm_bindgen::throw_str(&info.to_string())));
}
