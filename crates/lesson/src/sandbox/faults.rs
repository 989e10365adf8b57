//! What the reader of a sandbox can do to a broker.

use highwater_protocol::NodeId;
use highwater_scenario::Lang;
use highwater_sim::Process;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fault {
    pub label: &'static str,
    pub help: &'static str,
    /// As in a script.
    pub action: String,
    /// Whether the broker's links are cut or slow afterwards; `None` if they stay as they are.
    pub(super) troubles_links: Option<bool>,
}

pub(super) fn offered(
    broker: NodeId,
    process: Process,
    has_troubled_links: bool,
    lang: Lang,
) -> Vec<Fault> {
    let page = highwater_words::page(lang);
    let words = highwater_words::sandbox(lang);
    let of_broker = |verb: &str, label, help| Fault {
        label,
        help,
        action: format!("{verb} broker {broker}"),
        troubles_links: None,
    };
    let of_links = |verb: &str, rest: &str, label, help| Fault {
        label,
        help,
        action: format!("{verb} broker {broker} <-> all{rest}"),
        troubles_links: Some(verb != "heal"),
    };
    let crash = of_broker("crash", page.menu_crash, "kill -9");
    let power_loss = of_broker("power-loss", page.menu_power, page.do_power_loss_help);
    let mut all = match process {
        Process::Down => vec![
            of_broker("start", page.menu_start, page.do_start_help),
            of_broker("wipe", page.menu_wipe, page.do_wipe_help),
        ],
        Process::Paused => vec![crash, of_broker("resume", page.menu_resume, ""), power_loss],
        _ => vec![
            crash,
            of_broker("stop", page.menu_stop, page.do_stop_help),
            of_broker("pause", page.menu_pause, page.do_pause_help),
            power_loss,
        ],
    };
    if has_troubled_links {
        all.push(of_links("heal", "", words.heal, ""));
    } else if process != Process::Down {
        all.push(of_links("slow", " brokers latency=1s", page.menu_slow_down, words.slow_help));
        all.push(of_links("cut", " brokers", words.cut, words.cut_help));
    }
    all
}
