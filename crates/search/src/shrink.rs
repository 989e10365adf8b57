//! Shortens a script that does harm, and rounds its times.

use highwater_scenario::ast::{Content, Statement};
use highwater_scenario::literal::Duration;

/// Leaves out lines, many at a time at first, then rounds times, as long as the script still does
/// `harm`. It never leaves out lines for which `stays` is true, nor lines that others need: without
/// them the script doesn't compile, and so does no harm.
pub(crate) async fn shrink(
    script: &str,
    stays: impl Fn(&str) -> bool,
    harm: impl AsyncFn(&str) -> bool,
) -> String {
    let short = leave_out(script, &stays, &harm).await;
    let rounded = round(&short, &stays, &harm).await;
    // With rounder times, fewer lines may be enough.
    if rounded == short { short } else { leave_out(&rounded, &stays, &harm).await }
}

async fn leave_out(
    script: &str,
    stays: &impl Fn(&str) -> bool,
    harm: &impl AsyncFn(&str) -> bool,
) -> String {
    let mut lines: Vec<&str> = script.lines().collect();
    let mut size = lines.len() / 2;
    while size > 0 {
        let mut start = 0;
        while start < lines.len() {
            let end = (start + size).min(lines.len());
            let kept = lines[start..end].iter().filter(|line| stays(line));
            let shorter: Vec<&str> =
                lines[..start].iter().chain(kept).chain(&lines[end..]).copied().collect();
            if shorter.len() < lines.len() && harm(&join(&shorter)).await {
                lines = shorter;
            } else {
                start = end;
            }
        }
        size /= 2;
    }
    join(&lines)
}

/// Steps between round times, the roundest first.
const STEPS: [u64; 8] = [5_000_000, 1_000_000, 500_000, 100_000, 50_000, 10_000, 1_000, 100];

/// Round lengths, the shortest first.
const LENGTHS: [u64; 9] = [
    100_000, 500_000, 1_000_000, 2_000_000, 5_000_000, 10_000_000, 15_000_000, 20_000_000,
    30_000_000,
];

async fn round(
    script: &str,
    stays: &impl Fn(&str) -> bool,
    harm: &impl AsyncFn(&str) -> bool,
) -> String {
    let mut lines: Vec<String> = script.lines().map(str::to_owned).collect();
    for number in 0..lines.len() {
        for rounder in [rounder_times, rounder_lengths] {
            let line = lines[number].clone();
            if stays(&line) {
                break;
            }
            for rounder in rounder(&line).into_iter().take_while(|rounder| *rounder != line) {
                let alone = with_line(&lines, number, rounder.clone());
                let together = moved_together(&lines, number, &rounder, stays);
                let mut better = None;
                for lines in together.into_iter().chain([alone]) {
                    if better.is_none() && harm(&join(&lines)).await {
                        better = Some(lines);
                    }
                }
                if let Some(better) = better {
                    lines = better;
                    break;
                }
            }
        }
    }
    join(&lines)
}

fn with_line(lines: &[String], number: usize, line: String) -> Vec<String> {
    let mut lines = lines.to_vec();
    lines[number] = line;
    lines
}

/// The lines with this one moved to another time, and all later actions by as much. Often their
/// distance matters, not their times.
fn moved_together(
    lines: &[String],
    number: usize,
    line: &str,
    stays: &impl Fn(&str) -> bool,
) -> Option<Vec<String>> {
    let ((old, _), (new, _)) = (times(&lines[number])?, times(line)?);
    let mut moved = with_line(lines, number, line.to_owned());
    let mut has_moved = false;
    for later in moved[number + 1..].iter_mut().filter(|later| !stays(later)) {
        let Some((time, length)) = times(later) else { continue };
        *later = with_times(later, (time + new).checked_sub(old)?, length);
        has_moved = new != old;
    }
    has_moved.then_some(moved)
}

/// An action's line with rounder times, the roundest first.
fn rounder_times(line: &str) -> Vec<String> {
    let Some((time, length)) = times(line) else { return Vec::new() };
    let near = |step: &u64| [time / step * step, time.div_ceil(*step) * step];
    STEPS.iter().flat_map(near).map(|time| with_times(line, time, length)).collect()
}

/// The same with shorter lengths and rounder ones.
fn rounder_lengths(line: &str) -> Vec<String> {
    let Some((time, Some(length))) = times(line) else { return Vec::new() };
    let shorter = LENGTHS.iter().copied().take_while(|other| *other < length);
    let rounder = STEPS.iter().map(|step| length.div_ceil(*step) * step);
    shorter.chain(rounder).map(|length| with_times(line, time, Some(length))).collect()
}

/// When the action of a line happens, and for how long.
fn times(line: &str) -> Option<(u64, Option<u64>)> {
    let script = highwater_scenario::parse(line).0;
    match &script.lines.first()?.content {
        Content::Statement(Statement::At { time, length, .. }) => {
            Some((time.value.micros, length.as_ref().map(|length| length.value.micros)))
        }
        _ => None,
    }
}

fn with_times(line: &str, new_time: u64, new_length: Option<u64>) -> String {
    let mut script = highwater_scenario::parse(line).0;
    for line in &mut script.lines {
        if let Content::Statement(Statement::At { time, length, .. }) = &mut line.content {
            time.value = Duration::from_micros(new_time);
            if let (Some(length), Some(new)) = (length, new_length) {
                length.value = Duration::from_micros(new);
            }
        }
    }
    highwater_scenario::print(&script).trim_end().to_owned()
}

fn join<S: AsRef<str>>(lines: &[S]) -> String {
    lines.iter().flat_map(|line| [line.as_ref(), "\n"]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use highwater_sim::pause::at_once;

    #[test]
    fn what_is_not_needed_goes() {
        let script = (0..40).map(|n| format!("{n}\n")).collect::<String>();
        let harm = async |s: &str| s.lines().any(|l| l == "7") && s.lines().any(|l| l == "31");
        assert_eq!(at_once(shrink(&script, |_| false, harm)), "7\n31\n");
        assert_eq!(at_once(shrink(&script, |line| line == "3", harm)), "3\n7\n31\n");
    }

    /// Times are rounded and lengths shortened as far as the harm remains.
    #[test]
    fn times_become_round() {
        let script = "at 6031ms crash broker 1 for 7123456us\nat 6033ms crash broker 2\n";
        let harm = async |s: &str| {
            let all: Vec<_> = s.lines().filter_map(times).collect();
            matches!(all[..], [(first, Some(1_500_000..)), (second, None)] if first < second)
        };
        let shrunk = at_once(shrink(script, |_| false, harm));
        assert_eq!(shrunk, "at 5s crash broker 1 for 2s\nat 10s crash broker 2\n");
    }
}
