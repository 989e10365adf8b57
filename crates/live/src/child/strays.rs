//! Finds a program's processes that have left its group, as `timeout` and `setsid` do. It needs
//! Linux's `/proc`, and finds none elsewhere.

use rustix::process::{Pid, getpid};
use std::collections::BTreeMap;
use std::fs;

/// The descendants of this process outside `group` that have `mark` in their environment.
pub(crate) fn find(mark: &str, group: Option<Pid>) -> Vec<Pid> {
    let names = fs::read_dir("/proc").into_iter().flatten().flatten().map(|it| it.file_name());
    let ids = names.filter_map(|name| name.to_str()?.parse::<i32>().ok());
    let all = BTreeMap::from_iter(ids.filter_map(|id| Some((id, parent_and_group(id)?))));
    let parent = |id: &i32| all.get(id).map(|(parent, _)| *parent);
    let is_ours = |id: &i32| {
        let mut ancestors = std::iter::successors(parent(id), parent).take(all.len());
        ancestors.any(|it| it == getpid().as_raw_nonzero().get())
    };
    let has_mark = |id: &i32| {
        let environment = fs::read(format!("/proc/{id}/environ")).unwrap_or_default();
        String::from_utf8_lossy(&environment).contains(mark)
    };
    let outside = all.iter().filter(|(_, (_, own))| Pid::from_raw(*own) != group);
    outside.map(|(id, _)| *id).filter(is_ours).filter(has_mark).filter_map(Pid::from_raw).collect()
}

fn parent_and_group(id: i32) -> Option<(i32, i32)> {
    let stat = fs::read(format!("/proc/{id}/stat")).ok()?;
    // The name before these can have any character.
    let stat = String::from_utf8_lossy(&stat);
    let mut fields = stat.rsplit_once(')')?.1.split_whitespace().skip(1);
    Some((fields.next()?.parse().ok()?, fields.next()?.parse().ok().filter(|it| *it >= 0)?))
}
