//! A reader who uses only what the views offer.

use crate::engine::{Script, insert_action};
use crate::msg::{Msg, Node};
use crate::presenter::Memo;
use crate::state::{State, Work};
use crate::view::{MenuOf, MenuRow, Picks, Query, RowKind, View};
use crate::wire::Opening;
use highwater_protocol::{NodeId, Time};

pub(crate) struct Reader(pub State);

/// Each row with its depth, before the rows of its submenu.
pub(crate) fn rows(state: &State, of: MenuOf, picks: Picks) -> Vec<(usize, MenuRow)> {
    fn flat(depth: usize, rows: &[MenuRow], all: &mut Vec<(usize, MenuRow)>) {
        for row in rows {
            all.push((depth, row.clone()));
            if let RowKind::Submenu(rows) = &row.kind {
                flat(depth + 1, rows, all);
            }
        }
    }
    let mut all = Vec::new();
    if let Some(View::Menu(rows)) = state.answer(&Query::Menu(of, picks), &mut Memo::default()) {
        flat(0, &rows, &mut all);
    }
    all
}

pub(crate) fn messages(row: &MenuRow) -> Vec<Msg> {
    match &row.kind {
        RowKind::Button(msg) => Vec::from_iter(msg.clone()),
        RowKind::Choice(all, _) => all.iter().filter_map(|(_, msg)| msg.clone()).collect(),
        _ => Vec::new(),
    }
}

/// The actions that the rows add. Each must be valid without the guard's help.
pub(crate) fn valid_actions(state: &State, rows: &[(usize, MenuRow)]) -> Vec<String> {
    let each = rows.iter().flat_map(|(_, row)| messages(row)).filter_map(|msg| {
        let (Msg::Act(actions) | Msg::ActUntilOut(actions, _)) = msg else { return None };
        let script = actions.lines().fold(Script::read(&state.text), |script, action| {
            Script::read(&insert_action(&script, state.time, action).0)
        });
        assert_eq!(script.problems(state.lang), [], "{actions}: it is offered, so it runs");
        Some(actions)
    });
    each.collect()
}

/// The message of the first button with this id.
pub(crate) fn button(rows: &[(usize, MenuRow)], id: &str) -> Msg {
    let found = rows.iter().filter(|(_, row)| row.id == id).flat_map(|it| messages(&it.1)).next();
    found.unwrap_or_else(|| panic!("{id}: not in {:#?}", outline(rows, "")))
}

/// A line for each row: of the whole menu, or of its submenu with this id.
pub(crate) fn outline(rows: &[(usize, MenuRow)], id: &str) -> Vec<String> {
    let head = rows.iter().position(|(_, row)| !id.is_empty() && row.id == id);
    let (first, least) = head.map_or((0, 0), |place| (place + 1, rows[place].0 + 1));
    let own = rows[first..].iter().take_while(|(depth, _)| *depth >= least);
    let line = |(depth, row): &(usize, MenuRow)| {
        let does = match &row.kind {
            RowKind::Button(Some(Msg::Act(action))) => format!(": {}", action.replace('\n', "; ")),
            RowKind::Button(Some(msg)) => format!(": {msg:?}"),
            RowKind::Choice(all, chosen) => format!(": {}, of {}", all[*chosen].0, all.len()),
            _ => String::new(),
        };
        format!("{}{}{does}", "  ".repeat(depth - least), row.words)
    };
    own.filter(|(_, row)| !row.words.is_empty()).map(line).collect()
}

pub(crate) fn broker(id: u16) -> MenuOf {
    MenuOf::Node(Node::More(NodeId(id)))
}

impl Reader {
    /// Opens a script at so many seconds.
    pub(crate) fn at(text: &str, seconds: u64) -> Reader {
        let opening = Opening { saved: Some(text.to_owned()), ..Opening::default() };
        let mut reader = Reader(State::open(opening).0);
        reader.send(Msg::Open(None));
        assert!(reader.0.script.runs(), "{:?}", reader.0.shown_problems());
        reader.send(Msg::Seek(Time(seconds * 1_000_000)));
        reader
    }

    /// Waits for the run, but not for its causes and advice.
    pub(crate) fn send(&mut self, msg: Msg) {
        self.send_without(msg, &[Work::Examine]);
    }

    pub(super) fn send_without(&mut self, msg: Msg, skipped: &[Work]) {
        self.0.update(msg);
        while self.0.is_busy() {
            self.0.due.retain(|work| !skipped.contains(work));
            self.0.work(&mut || true);
        }
    }

    pub(crate) fn view(&self, query: Query) -> View {
        self.0.answer(&query, &mut Memo::default()).unwrap_or_default()
    }

    pub(crate) fn click(&mut self, of: MenuOf, picks: &[(&str, &str)], id: &str) {
        let picks = picks.iter().map(|(id, words)| (id.to_string(), words.to_string()));
        self.send(button(&rows(&self.0, of, picks.collect()), id));
    }

    /// The menus that one click opens.
    pub(crate) fn menus(&self) -> Vec<MenuOf> {
        let mut all = vec![MenuOf::Add(None)];
        if let View::Flow(cluster) = self.view(Query::Flow((920, 400))) {
            all.extend(cluster.targets.iter().map(|it| MenuOf::Node(it.node)));
        }
        if let View::Faults(faults) = self.view(Query::Faults) {
            all.extend(faults.iter().map(|it| MenuOf::Fault(it.line)));
        }
        all
    }
}
