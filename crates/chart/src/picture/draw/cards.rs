//! The clients and the controller: as cards, or as buttons where room is short.

use super::labels::{Line, Side, fit, wrapped};
use super::{Canvas, middle};
use crate::look::{CHIP, CHIP_GAP, LARGE, LINE, SMALL, Tone};
use crate::picture::content::{Card, Instant, Member, Note, Rank};
use crate::picture::layout::{CARD_PADDING, CARD_TITLE, chip_width};
use crate::picture::rendered::Node;
use crate::picture::sketch::{Layer, Pen, path, rounded};
use crate::shapes::Rect;
use crate::terms::Term;
use highwater_protocol::order;
use highwater_words::count;

/// The room for the sign of a menu, or of a process that has stopped.
const SIGN: f64 = 10.0;

fn button_width(text: &str) -> f64 {
    chip_width(text) + CHIP_GAP
}

/// The indices of the notes that may be shown, the most urgent first.
fn by_urgency(notes: &[Note]) -> Vec<usize> {
    let shown = (0..notes.len()).filter(|index| notes[*index].rank < Rank::Detail);
    order::distinct(shown.map(|index| (notes[index].rank as usize, index)))
        .into_iter()
        .map(|own| own.1)
        .collect()
}

impl Canvas<'_> {
    pub(crate) fn cards(&mut self, instant: &Instant) {
        let (places, mut all) = (&self.layout.cards, Vec::new());
        for role in &places.all {
            let card = instant.card(*role);
            let name = card
                .node
                .map_or_else(|| card.title.longest().to_owned(), |node| instant.name(node));
            let stopped = card.members.iter().filter_map(|own| {
                Some(own.trouble.as_ref()?.reworded(&|text| format!("{} {text}", own.name)))
            });
            let said: Vec<Note> = stopped.chain(card.notes.iter().cloned()).collect();
            let hint = if said.is_empty() && card.node.is_none() {
                name
            } else {
                self.say(instant, &name, &[], &said)
            };
            match places.column.iter().find(|own| own.0 == *role) {
                Some((_, rect, rows)) => self.card(instant, &card, &hint, (*rect, *rows)),
                None if places.lines.iter().any(|own| own.0 == [*role]) => {}
                None => self.remark(instant, &card),
            }
            all.push((card, hint));
        }
        for (roles, rect) in &places.lines {
            self.strip(instant, &Vec::from_iter(all.drain(..roles.len())), *rect);
        }
        if instant.cast.hidden > 0 {
            self.remarks.push(Note::name(
                Term::Hidden,
                Tone::Muted,
                instant.words().more_clients(&count(instant.cast.hidden)),
            ));
        }
    }

    /// Keeps the most urgent trouble of a card that has no room for notes.
    fn remark(&mut self, instant: &Instant, card: &Card) {
        let name = card.title.wordings.shortest();
        let first =
            card.notes.iter().filter(|note| note.rank <= Rank::Cause).min_by_key(|note| note.rank);
        self.remarks.extend(
            first.map(|note| note.reworded(&|text| instant.names().words.says(name, text))),
        );
    }

    fn card(&mut self, instant: &Instant, card: &Card, hint: &str, (rect, rows): (Rect, u8)) {
        let (left, room) = (rect.x + CARD_PADDING, rect.width - 2.0 * CARD_PADDING);
        let has_menu = instant.flow.has_all_controls() && card.node.is_some();
        self.add(Layer::Boxes, rounded("f-box", rect, 12.0));
        self.name(&card.title, (left, rect.y + 21.0), room - if has_menu { SIGN } else { 0.0 });
        if has_menu {
            self.menu_sign((left + room - 6.0, rect.y + 16.0));
        }
        let send = card.node.and_then(|node| instant.flow.can_send(instant.run, node));
        let height = f64::from(rows) * (CHIP + CHIP_GAP) - CHIP_GAP;
        let buttons = Rect { x: left, y: rect.bottom() - height - 7.0, width: room, height };
        let bottom = if rows > 0 { buttons.y } else { rect.bottom() };
        if let Some(node) = card.node {
            self.target(instant, node, Rect { height: bottom - rect.y, ..rect }, hint);
            self.clients.push((node, rect));
        }
        if let Some(send) = send {
            self.button(instant, send, instant.words().send_one, (buttons, LARGE));
        }
        self.members(instant, &card.members, buttons);
        self.paragraph(
            &card.notes,
            Rect::from_edges(left, rect.y + CARD_TITLE, left + room + 6.0, bottom),
        );
    }

    /// The most urgent notes that fit, in their own order. One may take two lines.
    fn paragraph(&mut self, notes: &[Note], area: Rect) {
        let (mut free, mut chosen) = ((area.height / LINE) as usize, vec![Vec::new(); notes.len()]);
        for index in by_urgency(notes) {
            let note = &notes[index];
            let lines = fit(note, area.width).map(|own| vec![own.0]).or_else(|| {
                // An error's name can be long.
                wrapped(note, area.width, 2).or_else(|| wrapped(note, area.width, 3))
            });
            chosen[index] = lines.filter(|lines| lines.len() <= free).unwrap_or_default();
            free -= chosen[index].len();
        }
        let lines = notes
            .iter()
            .zip(&chosen)
            .flat_map(|(note, lines)| lines.iter().map(move |line| (note, line)));
        for ((note, line), number) in lines.zip(1..) {
            self.write(note, (line, area.width), (area.x, area.y + LINE * f64::from(number) - 5.0));
        }
    }

    /// A line of buttons. A card that has the line to itself keeps its notes.
    fn strip(&mut self, instant: &Instant, cards: &[(Card, String)], rect: Rect) {
        let (line, text) = (Line::within(rect), instant.words().send_one);
        let send = cards[0].0.node.and_then(|node| instant.flow.can_send(instant.run, node));
        let names = cards.iter().flat_map(|(own, _)| {
            own.members.iter().map(|it| &*it.name).chain([own.title.longest()])
        });
        let is_short =
            names.chain(send.map(|_| text)).map(|name| button_width(name) + CHIP_GAP).sum::<f64>()
                > rect.width;
        let mut x = rect.x;
        for (index, (card, hint)) in cards.iter().enumerate() {
            let title =
                if is_short { card.title.wordings.shortest() } else { card.title.longest() };
            let own = Rect { x, width: button_width(title), ..rect };
            if own.right() + if card.node.is_none() { 2.0 * CHIP } else { 0.0 } > rect.right() {
                continue;
            }
            x = own.right() + CHIP_GAP;
            match card.node {
                Some(node) => self.chip(instant, (node, title, hint), own, false),
                None => {
                    self.centred(Pen::new("f-muted").about(card.title.term), &[title.into()], own);
                }
            }
            if let Some(send) =
                send.filter(|_| index == 0 && x + button_width(text) <= rect.right())
            {
                self.button(
                    instant,
                    send,
                    text,
                    (Rect { x, width: button_width(text) - CHIP_GAP, ..rect }, SMALL),
                );
                x += button_width(text);
            }
            x = self.members(
                instant,
                &card.members,
                Rect { x, width: (rect.right() - x).min(220.0), ..rect },
            );
        }
        self.take(line, rect.x, x + CHIP_GAP);
        if let [(card, _)] = cards {
            by_urgency(&card.notes)
                .into_iter()
                .for_each(|index| _ = self.label(&card.notes[index], line, 0.0, &[Side::Near]));
        }
    }

    /// Draws as many members as fit, and counts the others. Returns where they end.
    fn members(&mut self, instant: &Instant, members: &[Member], mut area: Rect) -> f64 {
        let mut x = area.x;
        for (index, member) in members.iter().enumerate() {
            let width = chip_width(&member.name);
            if x + width > area.right() && area.height > CHIP {
                (x, area.y, area.height) =
                    (area.x, area.y + CHIP + CHIP_GAP, area.height - CHIP - CHIP_GAP);
            }
            let rect = Rect { x, width, height: CHIP, ..area };
            let may_count = index + 1 < members.len() && area.height == CHIP;
            if rect.right() + if may_count { CHIP } else { 0.0 } > area.right() {
                let rest = format!("+{}", members.len() - index);
                return x
                    + self
                        .text(
                            Pen::new("f-muted").about(Term::Hidden),
                            &[rest],
                            (x, middle(area) + 4.0),
                            area.right() - x,
                        )
                        .unwrap_or(0.0)
                    + CHIP_GAP;
            }
            self.chip(
                instant,
                (member.node, &member.name, ""),
                rect,
                member.is_active && member.trouble.is_none(),
            );
            x = rect.right() + CHIP_GAP;
        }
        x
    }

    /// A process by its name, with a sign if it is down or paused.
    fn chip(
        &mut self,
        instant: &Instant,
        (node, name, hint): (Node, &str, &str),
        rect: Rect,
        is_active: bool,
    ) {
        let (x, y) = (rect.right() - SIGN - 2.0, middle(rect));
        let state = instant.state_mark(node);
        let has_menu = instant.flow.has_all_controls() && !hint.is_empty();
        let (look, ink) = match state {
            "down" => ("f-hollow f-bad", "f-bad"),
            "paused" => ("f-hollow f-warn", "f-warn"),
            _ if is_active && matches!(node, Node::Consumer(_)) => ("f-solid f-group", "f-on"),
            _ if is_active => ("f-solid f-accent", "f-on"),
            _ => ("f-box", "f-ink"),
        };
        match state {
            "down" => self.stroke(Tone::Bad, (x, y - 3.0), "l6 6m0-6-6 6"),
            "paused" => self.stroke(Tone::Warn, (x + 1.0, y - 4.0), "v8m4-8v8"),
            _ if has_menu => self.menu_sign((x, y)),
            _ => {}
        }
        self.add(Layer::Records, rounded(look, rect, 8.0));
        let sign = if has_menu || !state.is_empty() { SIGN } else { 0.0 };
        self.centred(
            Pen::new(ink).about(node.term()),
            &[name.into()],
            Rect { width: rect.width - sign, ..rect },
        );
        self.target(instant, node, rect, hint);
    }

    pub(super) fn button(
        &mut self,
        instant: &Instant,
        node: Node,
        text: &str,
        (rect, size): (Rect, f64),
    ) {
        self.add(Layer::Records, rounded("f-box", rect, 8.0));
        self.centred(Pen { size, ..Pen::new("f-ink") }, &[text.into()], rect);
        self.target(instant, node, rect, "");
    }

    pub(super) fn menu_sign(&mut self, (x, y): (f64, f64)) {
        self.add(Layer::Signs, path("f-solid f-muted", (x, y - 2.0), "h7l-3.5 5z"));
    }
}
