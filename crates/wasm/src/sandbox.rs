//! The running cluster of `<high-water sandbox>`.

use crate::options::partition;
use crate::refusal::Refusal;
use crate::{argument, to_js};
use highwater_chart::{
    FigureOptions, Node, Parts, SandboxPicture, Target, Theme, first_partition, linked, svg,
};
use highwater_lesson::sandbox::{Fault, Sandbox, Task};
use highwater_protocol::{Micros, NodeId, Time};
use highwater_scenario::{Lang, compile, link};
use js_sys::{JsString, Number};
use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::*;

/// The parts of a sandbox whose author has chosen none.
const PARTS: &str = "producers consumers acks roles high-watermark isr controller lost";

/// The element's attributes.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Attributes {
    sandbox: String,
    parts: Option<String>,
    partition: Option<String>,
}

#[derive(Serialize)]
struct Picture {
    cluster: String,
    charts: String,
    height: u32,
    buttons: Vec<Button>,
    present: f64,
    time: u64,
    wait: Option<String>,
}

/// A place in the cluster's picture that can be clicked.
#[derive(Serialize)]
struct Button {
    broker: u16,
    /// Whether it opens the broker's menu. Otherwise it causes the menu's first fault.
    is_menu: bool,
    name: String,
    /// Left, top, width and height.
    rect: [f64; 4],
}

#[derive(Serialize)]
struct ShownSetting<'a> {
    key: &'a str,
    label: &'a str,
    values: &'a [String],
    chosen: usize,
}

#[derive(Serialize)]
struct ShownTask<'a> {
    key: u32,
    title: &'a str,
    hint: &'a str,
    /// Both are there once it is done.
    reason: Option<&'a str>,
    link: Option<String>,
}

#[derive(Serialize)]
struct ShownFault {
    label: &'static str,
    help: &'static str,
    action: String,
}

#[derive(Serialize)]
struct Words {
    tasks: &'static str,
    hint: &'static str,
    done: &'static str,
    open: &'static str,
    open_run: &'static str,
    tap: &'static str,
    copy: &'static str,
    copied: &'static str,
    again: &'static str,
    forget: &'static str,
    play: &'static str,
    pause: &'static str,
}

#[wasm_bindgen(skip_typescript)]
pub struct FigureSandbox {
    sandbox: Sandbox,
    options: FigureOptions,
}

#[wasm_bindgen]
impl FigureSandbox {
    #[wasm_bindgen(constructor, skip_typescript)]
    pub fn new(
        text: JsString,
        attributes: JsValue,
        time: Number,
        lang: Option<JsString>,
    ) -> Result<FigureSandbox, JsValue> {
        let text = argument::text(text)?;
        let language = argument::lang(lang)?;
        let attributes: Attributes = argument::options(attributes)?;
        let compiled = compile(&text);
        if compiled.plan.is_none() {
            return Err(Refusal::script(&compiled.diagnostics, &text, language).into());
        }
        let sandbox = Sandbox::new(&text, &attributes.sandbox, argument::time(time)?, language);
        let sandbox = sandbox.map_err(Refusal::option)?;
        let parts = Parts::parse(attributes.parts.as_deref().unwrap_or(PARTS), language);
        let options = FigureOptions {
            partition: partition(sandbox.run(), attributes.partition.as_deref())?,
            is_whole: Some(false),
            parts: parts.map_err(Refusal::option)?,
            language,
        };
        Ok(FigureSandbox { sandbox, options })
    }

    /// See [`Sandbox::advance`].
    #[wasm_bindgen(skip_typescript)]
    pub fn advance(&mut self, micros: f64) -> Option<String> {
        self.sandbox.advance(Micros(micros as u64))
    }

    #[wasm_bindgen(skip_typescript)]
    pub fn draw(&self, width: u32, least_height: u32) -> Result<JsValue, JsValue> {
        let run = self.sandbox.run();
        let language = self.options.language;
        let nothing = || Refusal::option(highwater_words::chart(language).nothing);
        let picture =
            SandboxPicture::new(&self.sandbox.analysis(), self.options, width, least_height);
        let picture = picture.ok_or_else(nothing)?;
        let targets = &picture.cluster.targets;
        Ok(to_js(&Picture {
            cluster: svg::styled(&picture.cluster.svg, "hw", language, Theme::Auto),
            charts: svg::render(&picture.charts, Theme::Auto),
            height: picture.cluster.height,
            buttons: targets.iter().filter_map(|target| button(target, targets)).collect(),
            present: picture.present,
            time: run.now().0,
            wait: self.sandbox.long_wait(),
        }))
    }

    #[wasm_bindgen(skip_typescript)]
    pub fn settings(&self) -> JsValue {
        let all = self.sandbox.settings.iter().map(|own| ShownSetting {
            key: &own.key,
            label: own.label(self.options.language),
            values: &own.values,
            chosen: own.chosen,
        });
        to_js(&Vec::from_iter(all))
    }

    /// How many tasks are done.
    #[wasm_bindgen(skip_typescript)]
    pub fn done(&self) -> usize {
        self.sandbox.tasks.iter().filter(|task| task.proof.is_some()).count()
    }

    #[wasm_bindgen(skip_typescript)]
    pub fn tasks(&self) -> JsValue {
        to_js(&Vec::from_iter(self.sandbox.tasks.iter().map(|task| self.shown(task))))
    }

    #[wasm_bindgen(skip_typescript)]
    pub fn faults(&self, broker: u16) -> JsValue {
        let all = self.sandbox.faults(NodeId(broker)).into_iter();
        let all = all.map(|Fault { label, help, action, .. }| ShownFault { label, help, action });
        to_js(&Vec::from_iter(all))
    }

    #[wasm_bindgen(skip_typescript)]
    pub fn cause(&mut self, broker: u16, action: &str) {
        self.sandbox.cause(NodeId(broker), action);
    }

    /// Returns what the reader must know: a notice, or why the value was refused.
    #[wasm_bindgen(skip_typescript)]
    pub fn choose(&mut self, setting: usize, value: usize) -> Option<String> {
        self.sandbox.choose(setting, value).unwrap_or_else(Some)
    }

    #[wasm_bindgen(js_name = startAgain, skip_typescript)]
    pub fn start_again(&mut self) {
        self.sandbox.start_again();
    }

    #[wasm_bindgen(js_name = forgetTasks, skip_typescript)]
    pub fn forget_tasks(&mut self) {
        self.sandbox.forget_tasks();
    }

    /// The fragment of a link to the run so far.
    #[wasm_bindgen(skip_typescript)]
    pub fn link(&self) -> Option<String> {
        self.link_to(&self.sandbox.script_so_far(), self.sandbox.run().now())
    }

    #[wasm_bindgen(skip_typescript)]
    pub fn words(&self) -> JsValue {
        to_js(&words(self.options.language))
    }
}

fn words(lang: Lang) -> Words {
    let page = highwater_words::page(lang);
    let own = highwater_words::sandbox(lang);
    Words {
        tasks: own.tasks,
        hint: own.hint,
        done: own.done,
        open: own.open,
        open_run: own.open_run,
        tap: own.tap,
        copy: page.copy_link,
        copied: own.copied,
        again: page.figure_again,
        forget: own.forget,
        play: page.play,
        pause: page.pause,
    }
}

impl FigureSandbox {
    fn shown<'a>(&self, task: &'a Task) -> ShownTask<'a> {
        let proof = task.proof.as_ref();
        ShownTask {
            key: task.key,
            title: &task.title,
            hint: &task.hint,
            reason: proof.map(|proof| &*proof.reason),
            link: proof.and_then(|proof| self.link_to(&proof.script, proof.end)),
        }
    }

    fn link_to(&self, script: &str, time: Time) -> Option<String> {
        let run = self.sandbox.run();
        let partition = self.options.partition.unwrap_or_else(|| first_partition(run.history()));
        link::encode(script, &linked(run, Some(time), Some(partition), false)).ok()
    }
}

/// A broker's name opens its menu only in a picture that is too narrow for the menu's own button.
fn button(target: &Target, all: &[Target]) -> Option<Button> {
    let (broker, is_menu) = match target.node {
        Node::Crash(broker) | Node::Start(broker) => (broker, false),
        Node::More(broker) => (broker, true),
        Node::Broker(broker) if all.iter().all(|own| own.node != Node::More(broker)) => {
            (broker, true)
        }
        _ => return None,
    };
    let rect = [target.rect.x, target.rect.y, target.rect.width, target.rect.height];
    Some(Button { broker: broker.0, is_menu, name: target.name.clone(), rect })
}
