//! From a run and an instant to SVG.

use super::content::Instant;
use super::draw::{Canvas, Drawing};
use super::facts::Form;
use super::layout::{Layout, Needs};
use super::rendered::{Node, RenderedCluster};
use super::{ClusterPicture, Motion};
use crate::options::Options;
use crate::shapes::Rect;
use crate::svg::{Escaped, Num};
use crate::terms::Term;
use highwater_protocol::Time;
use highwater_sim::Run;

impl ClusterPicture {
    /// The cluster at an instant, in a size in CSS pixels: an `<svg>` element for a page that has
    /// the rules of `picture/style.css`. It is higher if its text wouldn't fit otherwise. Nothing
    /// travels in a picture that is `still`.
    pub fn picture(
        &self,
        run: &Run,
        time: Time,
        size: (u32, u32),
        motion: &Motion,
        still: bool,
    ) -> String {
        let layout = Layout::new(&self.needs(run, true), pixels(size));
        scene(self.draw(run, &layout, (time, motion), still), &layout, time).svg
    }

    /// The same without a caption, and with what can be clicked.
    pub fn render(
        &self,
        run: &Run,
        time: Time,
        size: (u32, u32),
        motion: &Motion,
        still: bool,
    ) -> RenderedCluster {
        let layout = Layout::new(&self.needs(run, false), pixels(size));
        scene(self.draw(run, &layout, (time, motion), still), &layout, time)
    }

    /// The chosen partition beside that of an earlier run, each below its heading.
    #[expect(clippy::too_many_arguments, reason = "those of `scene`, and the other run")]
    pub fn render_beside(
        &self,
        run: &Run,
        before: (&ClusterPicture, &Run),
        headings: [&str; 2],
        time: Time,
        size: (u32, u32),
        motion: &Motion,
        still: bool,
    ) -> RenderedCluster {
        let layout = Layout::new(&self.needs_beside(run, before), pixels(size));
        let mut canvas = Canvas::new(&layout, still);
        for (index, (flow, run)) in [before, (self, run)].into_iter().enumerate() {
            let (facts, time) = (flow.chosen(), time.min(run.now()));
            let trips = flow.under_way(run, facts, (time, motion));
            run.probe(time, |probe| {
                let instant =
                    Instant::new((flow, run), (facts, &facts.cast), probe, (time, motion));
                // Clicks edit the later run.
                canvas.is_clickable = index == 1;
                if index == 1 {
                    canvas.cards(&Instant::new(
                        (flow, run),
                        (facts, &flow.cast),
                        probe,
                        (time, motion),
                    ));
                }
                canvas.pane(&instant, &layout.panes[index], Some(headings[index]), &trips);
                canvas.conclude(&instant);
                canvas.had_losses = instant.lost(None) > 0;
                canvas.is_beside_loss = flow.losses.end().is_some();
            });
        }
        scene(canvas.drawing, &layout, time)
    }

    /// The logs without the cards, as high as they need to be. With `is_tail`, their tips get all
    /// the cells that there is room for.
    pub fn render_logs(
        &self,
        run: &Run,
        when: (Time, &Motion),
        width: u32,
        is_tail: bool,
    ) -> RenderedCluster {
        let needs = self.needs(run, false).without_cards();
        let width = width.max(Options::WIDTH_MIN).into();
        let layout = Layout::new(&needs, (width, Layout::heights(&needs, width).1));
        let mut canvas = Canvas::new(&layout, true);
        canvas.tip_cells = Some(if is_tail { width as i64 } else { 3 });
        scene(self.draw_on(canvas, run, &layout, when), &layout, when.0)
    }

    /// The height at which nothing gives way in this width.
    pub fn natural_height(&self, run: &Run, width: u32) -> u32 {
        Layout::heights(&self.needs(run, false), width.into()).1 as u32
    }

    /// The least height in this width.
    pub fn least_height(&self, run: &Run, width: u32) -> u32 {
        Layout::heights(&self.needs(run, false), width.into()).0 as u32
    }

    /// The least and the natural height of [`ClusterPicture::render_beside`].
    pub fn heights_beside(
        &self,
        run: &Run,
        before: (&ClusterPicture, &Run),
        width: u32,
    ) -> (u32, u32) {
        let (least, natural) = Layout::heights(&self.needs_beside(run, before), width.into());
        (least as u32, natural as u32)
    }

    /// [`ClusterPicture::picture`] at rest and without a caption.
    pub(crate) fn uncaptioned(&self, run: &Run, time: Time, size: (u32, u32)) -> String {
        let layout = Layout::new(&self.needs(run, false), pixels(size));
        let layout = Layout { stands_alone: true, ..layout };
        scene(self.draw(run, &layout, (time, &Motion::Paused), false), &layout, time).svg
    }

    /// The natural height of [`ClusterPicture::picture`].
    pub(crate) fn captioned_height(&self, run: &Run, width: u32) -> u32 {
        Layout::heights(&self.needs(run, true), width.into()).1 as u32
    }

    /// The layout on a slide, which can't scroll.
    pub(crate) fn sheet_layout(&self, run: &Run, size: (f64, f64), has_caption: bool) -> Layout {
        Layout::new(&self.needs(run, has_caption).without_scrolling(), size)
    }

    fn needs(&self, run: &Run, has_caption: bool) -> Needs<'_> {
        let mut needs = Needs::new((self, run), None);
        needs.has_caption = has_caption;
        needs
    }

    fn needs_beside(&self, run: &Run, before: (&ClusterPicture, &Run)) -> Needs<'_> {
        Needs::new((self, run), Some(before))
    }

    pub(crate) fn draw(
        &self,
        run: &Run,
        layout: &Layout,
        when: (Time, &Motion),
        still: bool,
    ) -> Drawing {
        self.draw_on(Canvas::new(layout, still), run, layout, when)
    }

    fn draw_on(
        &self,
        mut canvas: Canvas,
        run: &Run,
        layout: &Layout,
        when: (Time, &Motion),
    ) -> Drawing {
        let panes = self.logs.iter().zip(&layout.panes);
        let trips: Vec<_> =
            panes.clone().map(|(facts, _)| self.under_way(run, facts, when)).collect();
        run.probe(when.0, |probe| {
            let whole = Instant::new((self, run), (self.chosen(), &self.cast), probe, when);
            canvas.caption(&whole);
            canvas.cards(&whole);
            if let (Form::Grid(grid), Some(table)) = (&self.form, &layout.table) {
                canvas.grid(&whole, grid, table);
            }
            for ((facts, pane), trips) in panes.zip(&trips) {
                let own = self
                    .cast
                    .is_whole
                    .then(|| Instant::new((self, run), (facts, &facts.cast), probe, when));
                canvas.pane(own.as_ref().unwrap_or(&whole), pane, None, trips);
                own.iter().for_each(|own| canvas.keep_claims(own));
            }
            canvas.conclude(&whole);
            canvas.drawing
        })
    }

    /// A node's button "Send 1". A member's output sends only what it has read.
    pub(super) fn can_send(&self, run: &Run, node: Node) -> Option<Node> {
        let Node::Producer(index) = node else { return None };
        let is_output = run.schedule().producers[usize::from(index)].config.input.is_some();
        (self.has_all_controls() && !is_output).then_some(Node::Send(index))
    }
}

fn pixels((width, height): (u32, u32)) -> (f64, f64) {
    (width.max(Options::WIDTH_MIN).into(), height.into())
}

fn scene(mut drawing: Drawing, layout: &Layout, time: Time) -> RenderedCluster {
    let mut body = drawing.sketch.markup();
    for token in &drawing.tokens {
        let (x, y) = token.place(time);
        let place = Rect::from_edges(x - 12.0, y - 10.0, x + 12.0, y + 10.0);
        drawing
            .scene
            .terms
            .extend(token.markup.contains("<text").then_some((Term::Message, place)));
        body += &format!(
            "<g class=\"f-trip\" transform=\"translate({} {})\">{}</g>\n",
            Num(x),
            Num(y),
            token.markup
        );
    }
    let (width, height) = (Num(layout.width), Num(layout.height));
    let svg = format!(
        "<svg class=\"hwf\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         font-size=\"12\" role=\"img\" aria-label=\"{}\">\n{body}</svg>",
        Escaped(&drawing.said.join(" ")),
    );
    RenderedCluster { svg, height: layout.height as u32, ..drawing.scene }
}
