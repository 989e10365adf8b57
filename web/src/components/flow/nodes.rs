//! The transparent buttons that lie over the picture of the cluster.

use crate::browser::dom;
use crate::components::tree::TreeMenu;
use crate::msg::{Msg, Node, Overlay, TourMove};
use crate::store::{Ui, use_ui};
use crate::view::{MenuOf, Target, View};
use highwater_protocol::{NodeId, Offset};
use std::rc::Rc;
use yew::prelude::*;

/// Takes a click on a log, and its place there from 0 to 1. A key has no place.
type Pick = Callback<(NodeId, Option<f64>)>;

#[derive(Properties, PartialEq)]
pub(crate) struct NodesProps {
    pub targets: Rc<[Target]>,
    pub open: Option<Node>,
    /// Otherwise only the partitions have buttons.
    pub is_editable: bool,
    pub pick: Pick,
}

/// The offset of the cell at a place of a log, or else of its last one.
pub(crate) fn offset_at(view: &View, broker: NodeId, share: Option<f64>) -> Option<Offset> {
    let View::Flow(cluster) = view else { return None };
    let (_, cells) = cluster.cells.iter().find(|(own, _)| *own == broker)?;
    let cell = share.map_or(cells.last(), |share| cells.iter().find(|(edge, _)| share <= *edge));
    cell.map(|(_, offset)| *offset)
}

/// Whether the menu of `node` leads to that of `open`.
fn leads_to(node: Node, open: Node) -> bool {
    use Node::{Broker, Log, More, Record};
    match (open, node) {
        (Record(id, _) | Broker(id), Log(own) | Broker(own) | More(own)) => id == own,
        _ => false,
    }
}

#[component]
pub(crate) fn Nodes(props: &NodesProps) -> Html {
    let (ui, _) = use_ui();
    let targets = props.targets.iter().filter(|target| match target.node {
        Node::Partition(_) => true,
        Node::Lost => props.is_editable && !ui.embed,
        _ => props.is_editable,
    });
    let nodes = || props.targets.iter().map(|target| target.node);
    // A menu that leads to another stays at its button, so that the focus returns there.
    let last = use_mut_ref(|| None);
    let opener = props.open.and_then(|open| {
        let kept = last.borrow().filter(|node| leads_to(*node, open));
        let own = nodes().find(|node| *node == kept.unwrap_or(open));
        own.or_else(|| {
            nodes().rfind(|node| leads_to(*node, open) && !matches!(node, Node::More(_)))
        })
    });
    last.replace(opener);
    let buttons = targets.map(|target| {
        // These are shortcuts for a pointer, where another button leads to the same menu.
        let is_shortcut = match target.node {
            Node::Broker(id) => nodes().any(|node| node == Node::More(id)),
            node => matches!(node, Node::Log(_)),
        };
        let open = props.open.filter(|_| opener == Some(target.node));
        button(&ui, &props.pick, target, open, is_shortcut)
    });
    html! { <div class="nodes">{ for buttons }</div> }
}

/// What a click does at once, if it opens no menu.
fn action(node: Node) -> Option<Msg> {
    Some(match node {
        Node::Send(index) => Msg::SendOne(index),
        Node::Partition(id) => Msg::OpenPartition(id),
        Node::Crash(id) | Node::Start(id) if dom::is_presenting() => {
            Msg::Tour(TourMove::Toggle(id))
        }
        Node::Crash(id) => Msg::Act(format!("crash broker {id}")),
        Node::Start(id) => Msg::Act(format!("start broker {id}")),
        _ => return None,
    })
}

fn button(ui: &Ui, pick: &Pick, target: &Target, open: Option<Node>, is_shortcut: bool) -> Html {
    let (Target { node, mark, name, .. }, [left, top, width, height]) = (target, target.place);
    let replica = |Target { place: [x, y, width, height], mark, state, .. }: &Target| {
        let (x, y) = (x - left, y - top);
        let style = format!("left:{x}px;top:{y}px;width:{width}px;height:{height}px");
        html! { <span {style} data-replica={mark} data-role={state.clone()} /> }
    };
    let action = action(*node);
    let has_menu = action.is_none() && !is_shortcut;
    let (class, onclick) = if let Node::Log(broker) = *node {
        let share = |event: MouseEvent| {
            (event.detail() > 0)
                .then(|| dom::place_in(&event.target_unchecked_into(), 1.0, &event).0)
        };
        ("cells", pick.reform(move |event| (broker, share(event))))
    } else {
        let toggle = Msg::Open(open.is_none().then_some(Overlay::Node(*node)));
        ("node", ui.say(action.unwrap_or(toggle)))
    };
    // "Crash" becomes "Start", and keeps the focus.
    let key = match node {
        Node::Crash(id) | Node::Start(id) => id.to_string(),
        _ => mark.to_string(),
    };
    let style = format!("left:{left}px;top:{top}px;width:{width}px;height:{height}px");
    let opener =
        format!("#app [data-node=\"{}\"]", mark.replace('\\', "\\\\").replace('"', "\\\""));
    // A partition can be small. The keyboard reaches it through the list in the bar.
    let tabindex = (is_shortcut || matches!(node, Node::Partition(_))).then_some("-1");
    let tag = if is_shortcut { "span" } else { "button" };
    let title = target.hint.as_ref().unwrap_or(name);
    html! {
        <div {key}>
            <@{tag} {class} {style} {onclick} {tabindex} {title}
                aria-label={(!is_shortcut).then(|| name.clone())}
                aria-haspopup={has_menu.then_some("dialog")}
                aria-expanded={has_menu.then(|| open.is_some().to_string())}
                data-node={mark} data-state={target.state.clone()}
                data-testid={matches!(node, Node::Send(_)).then_some("send-one")}>
                { for target.parts.iter().map(replica) }
            </@>
            if let Some(node) = open { <TreeMenu of={MenuOf::Node(node)} {opener} /> }
        </div>
    }
}
