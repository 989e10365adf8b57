//! A drill's report for a pull request: the findings and the diff. The rest is folded.

use super::formats::{lead, not_judged, title};
use highwater_import::drill::DrillReport;
use highwater_import::survey::Patch;
use highwater_scenario::Lang;
use highwater_words::texts;
use std::io::{self, Write};

pub fn write(
    report: &DrillReport,
    patch: &Patch,
    lang: Lang,
    out: &mut impl Write,
) -> io::Result<()> {
    let (t, page) = (texts(lang).drill, Page::of(report));
    writeln!(out, "## {}\n", page.escaped(&report.headline))?;
    match &report.setups[..] {
        [] => {}
        [only] => writeln!(out, "{}", only.setup)?,
        all => {
            writeln!(
                out,
                "| {} | {} | {} |\n|---|---|---|",
                t.column_setup, t.column_result, t.column_cluster
            )?;
            for setup in all {
                writeln!(
                    out,
                    "| {} | {} | {} |",
                    page.escaped(&setup.name).replace('|', "\\|"),
                    setup.summary,
                    setup.setup
                )?;
            }
        }
    }
    lead(report, lang).iter().try_for_each(|line| writeln!(out, "\n{}", page.escaped(line)))?;
    page.list(t.missing, &report.cannot_tell, out)?;
    for (number, finding) in (1..).zip(&report.findings) {
        writeln!(out, "\n### {number}. {}\n", page.escaped(&title(report, finding, lang)))?;
        finding.details.iter().try_for_each(|line| writeln!(out, "- {}", page.escaped(line)))?;
    }
    if !patch.files.is_empty() {
        // Each line of a diff begins with a sign, so none can close the fence.
        writeln!(out, "\n### {}\n\n~~~diff\n{}~~~", t.patch, patch.brief())?;
    }
    if !patch.steps.is_empty() {
        writeln!(out, "\n### {}", t.steps)?;
    }
    for (message, text) in &patch.steps {
        writeln!(out, "\n{}", page.escaped(message))?;
        text.iter().try_for_each(|text| writeln!(out, "\n    {}", text.replace('\n', "\n    ")))?;
    }
    writeln!(out, "\n<details><summary>{}</summary>", t.details)?;
    page.list(t.tried, &report.outcomes, out)?;
    page.list(t.restarts, &report.restart.sentences, out)?;
    page.list(
        t.remarks,
        &report.remarks.iter().map(|it| it.message.clone()).collect::<Vec<_>>(),
        out,
    )?;
    page.list(t.not_judged, &not_judged(report, lang), out)?;
    page.list(t.warnings, &report.warnings, out)?;
    for (number, finding) in (1..).zip(&report.findings) {
        finding
            .script
            .iter()
            .try_for_each(|it| writeln!(out, "\n### {number}. {}\n\n~~~hw\n{it}~~~", t.script))?;
    }
    writeln!(out, "\n</details>")
}

struct Page<'a> {
    /// The names that Markdown or GitHub could take for markup, the longest first.
    names: Vec<&'a str>,
}

impl Page<'_> {
    fn of(report: &DrillReport) -> Page<'_> {
        let read = report.setups.iter().flat_map(|setup| setup.files.iter().chain([&setup.name]));

        let all = read.chain(&report.not_read).chain(report.doubts.iter().map(|it| &it.file));
        let is_plain = |name: &str| {
            name.chars().all(|c| c.is_alphanumeric() || "./-".contains(c)) && !name.contains("www.")
        };
        let mut names: Vec<&str> = all.map(String::as_str).filter(|it| !is_plain(it)).collect();
        names.sort_by_key(|name| std::cmp::Reverse(name.len()));
        Page { names }
    }

    fn list(&self, heading: &str, lines: &[String], out: &mut impl Write) -> io::Result<()> {
        if !lines.is_empty() {
            writeln!(out, "\n### {heading}\n")?;
        }
        lines.iter().try_for_each(|line| writeln!(out, "- {}", self.escaped(line)))
    }

    /// Keeps a sentence's code, writes those names as code, and escapes the rest.
    fn escaped(&self, sentence: &str) -> String {
        let (mut out, mut is_code, mut rest) = (String::new(), false, sentence);
        while let Some(character) = rest.chars().next() {
            if let Some(name) = self.names.iter().find(|it| !is_code && rest.starts_with(**it)) {
                let fence = "`".repeat(name.matches('`').count() + 1);
                let space = if fence.len() > 1 { " " } else { "" };
                out += &format!("{fence}{space}{}{space}{fence}", name.replace(['\n', '\r'], " "));
                rest = &rest[name.len()..];
                continue;
            }
            is_code ^= character == '`';
            if !is_code && "<>*_[|\\~&#$".contains(character) {
                out.push('\\');
            }
            out.push(character);
            rest = &rest[character.len_utf8()..];
        }
        out
    }
}
