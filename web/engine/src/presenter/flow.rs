//! The cluster at the instant shown, and its caption.

use super::Snapshot;
use crate::engine::{Audience, Contrasted, Flowing};
use crate::state::State;
use crate::view::{Bounds, Caption, Cluster, Target, View, bounds};
use highwater_chart::Focus;
use highwater_chart::{Motion, Node, RenderedCluster, Severity, Term};
use std::rc::Rc;

/// A narrower picture shows only the later of two runs.
const BESIDE_WIDTH: u32 = 600;

fn target(own: highwater_chart::Target) -> Target {
    Target {
        node: own.node,
        mark: own.mark.into(),
        name: own.name.into(),
        hint: (!own.hint.is_empty()).then(|| own.hint.into()),
        place: bounds(own.rect),
        state: (!own.state.is_empty()).then(|| own.state.into()),
        parts: own.parts.into_iter().map(target).collect(),
    }
}

pub(super) fn terms(scene: &RenderedCluster) -> Rc<[(Term, Bounds)]> {
    scene.terms.iter().map(|(term, rect)| (*term, bounds(*rect))).collect()
}

impl Snapshot<'_> {
    pub(super) fn focus(&self) -> Focus {
        Focus { partition: self.partition, is_whole: self.is_whole }
    }

    pub(super) fn flowing(&self) -> Option<Rc<Flowing>> {
        self.done.flowing(self.focus(), self.audience, self.lang)
    }

    /// The same partition in the earlier run, if there is room for both.
    fn earlier(&self, width: u32) -> Option<(&Contrasted, Rc<Flowing>)> {
        let beside = self.beside.filter(|_| width >= BESIDE_WIDTH && !self.is_whole)?;
        let name = self.done.roster.partition(self.partition);
        let shown = Focus::only(beside.earlier.roster.find_partition(name)?);
        Some((beside, beside.earlier.flowing(shown, self.audience, self.lang)?))
    }

    pub(crate) fn flow_heights(&self, width: u32) -> View {
        if width == 0 {
            return View::Nothing;
        }
        let Some(shown) = self.flowing() else { return View::FlowHeights(0, 0) };
        let (flow, run) = (&shown.flow, &self.done.run);
        let (least, natural) = match self.earlier(width) {
            Some((beside, own)) => {
                flow.heights_beside(run, (&own.flow, &*beside.earlier.run), width)
            }
            None => (flow.least_height(run, width), flow.natural_height(run, width)),
        };
        View::FlowHeights(least, natural)
    }

    /// Nothing if there is no room.
    pub(crate) fn flow(&self, size: (u32, u32), motion: &Motion, is_still: bool) -> View {
        let Some(shown) = self.flowing().filter(|_| size.0 > 0 && size.1 > 0) else {
            return View::Nothing;
        };
        // Not `self.time`: during a long replay, the messages of that instant aren't quick to get.
        let (flow, run, time) = (&shown.flow, &self.done.run, self.view.time);
        let scene = match self.earlier(size.0) {
            Some((beside, own)) => {
                let [before, after] = &beside.contrast.headings(self.lang);
                let earlier = (&own.flow, &*beside.earlier.run);
                flow.render_beside(run, earlier, [before, after], time, size, motion, is_still)
            }
            None => flow.render(run, time, size, motion, is_still),
        };
        let is_presented = self.audience == Audience::Class;
        let terms = if is_presented { Rc::default() } else { terms(&scene) };
        let targets = scene
            .targets
            .into_iter()
            .filter(|it| !is_presented || matches!(it.node, Node::Crash(_) | Node::Start(_)));
        let targets = targets.map(target).collect();
        View::Flow(Cluster {
            svg: scene.svg.into(),
            targets,
            cells: scene.cells,
            terms,
            height: scene.height,
        })
    }
}

impl State {
    pub(super) fn caption(&self) -> View {
        let Some((shown, done)) = self.flowing().zip(self.done.as_ref()) else {
            return View::Nothing;
        };
        let caption = shown.flow.caption(self.caption_time(), &self.motion());
        let (text, class) = match self.step_shown() {
            Some(step) => (step.text.clone(), "step"),
            None => (caption.text, if caption.severity == Severity::Bad { "bad" } else { "" }),
        };
        let partition = done.roster.partition(self.partition).to_owned();
        View::Caption(Caption { partition, text, class: class.into(), speed: caption.speed })
    }
}
