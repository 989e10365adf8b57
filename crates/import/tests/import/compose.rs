//! Compose projects mean what Compose itself makes of them.

use crate::cases::{self, Case};
use crate::{Files, inputs};
use highwater_import::survey::{self, Survey};
use highwater_import::{Failure, script};
use highwater_scenario::Lang;
use std::collections::BTreeSet;
use std::fs;
use std::process::Command;

/// The statements of the first setup's script. Compose sorts the variables, so order doesn't count.
fn statements(files: &Files) -> BTreeSet<String> {
    let inputs = inputs(files);
    let setup =
        Survey::new(&inputs, &survey::sources(&inputs), None).setups().next().expect("a setup");
    let text = script(&setup, Failure::Example, Lang::En).text;
    let plain = text.lines().filter_map(|line| line.split('#').next()).map(str::trim);
    plain.filter(|line| !line.is_empty()).map(str::to_owned).collect()
}

/// The one file that Compose makes of a project in the folder `repo`.
fn flattened(files: &Files) -> String {
    let folder = tempfile::tempdir().expect("there is room for temporary files");
    for (name, text) in files {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().expect("it is in a folder")).expect("it can be made");
        fs::write(path, text).expect("it can be written");
    }
    let config = |program, arguments: &[&str]| {
        Command::new(program).args(arguments).current_dir(folder.path().join("repo")).output()
    };
    let output = config("docker-compose", &["config"])
        .or_else(|_| config("docker", &["compose", "config"]))
        .expect("install Docker Compose, such as conda-forge's `docker-compose`");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    // It has only the services that start, but still names their profiles.
    String::from_utf8(output.stdout).expect("it writes text").replace(" profiles:", " x-profiles:")
}

#[test]
#[ignore = "needs Docker Compose: `cargo xtask test compose` runs it"]
fn projects_are_read_as_compose_reads_them() {
    let all = cases::in_file("surveys/compose.txt");
    assert!(all.len() > 5);
    let differing = all.into_iter().filter_map(|Case { title, files }| {
        let real = statements(&vec![("compose.yml".to_owned(), flattened(&files))]);
        let own = statements(&files);
        (own != real).then(|| format!("{title}:\n{own:#?}\nCompose gives\n{real:#?}\n"))
    });
    let differing: String = differing.collect();
    assert!(differing.is_empty(), "{differing}");
}
