//! The crate's interface. `crates/cli/tests` has results and signals, as users meet them.
#![cfg(unix)]

use highwater_live::{Options, Printer, Runner, Script, Source, listen};
use highwater_report::program::{ProgramReport, ProgramResult};
use highwater_scenario::{Diagnostic, Lang, compile_live};
use std::io::{self, Read, Write};
use std::net::TcpStream;
use std::process::Command;
use std::sync::{Arc, Mutex, mpsc};
use std::thread;

const API_VERSIONS: &[u8] = b"\0\0\0\x0a\0\x12\0\0\0\0\0\x07\xff\xff";

#[derive(Default)]
struct Told(Mutex<Vec<String>>);

impl Printer for Told {
    fn tell(&self, sentence: &str) {
        self.0.lock().expect("nothing panics").push(sentence.to_owned());
    }

    fn errors(&self, errors: &[Diagnostic], _: &Source) -> String {
        format!("{errors:?}")
    }

    fn json(&self, report: &ProgramReport) -> io::Result<Vec<u8>> {
        Ok(serde_json::to_vec(report)?)
    }
}

fn runner(printer: Arc<Told>, caveats: Vec<String>) -> Runner {
    let source = Source::new("a.hw", "brokers 1".to_owned(), Lang::En);
    let plan = compile_live(&source.text).plan.expect("it has no errors");
    let brokers = listen(&plan.schedule, None).expect("a port is free");
    let options = Options {
        printer,
        page_lang: None,
        caveats,
        ends_by_signal: false,
        time_limit: None,
        samples: Default::default(),
        hooks: Default::default(),
    };
    Runner::new(Script { source, plan }, brokers, options).expect("it starts")
}

#[test]
fn runs_in_one_process_end_one_by_one_and_keep_their_own_caveats() {
    let runs = ["One.", "Two."].map(|caveat| {
        let ((ready, started), told) = (mpsc::channel(), Arc::new(Told::default()));
        let printer = told.clone();
        let run = thread::spawn(move || {
            let mut runner = runner(printer, vec![caveat.to_owned()]);
            let mut program = Command::new("sleep");
            program.arg("60");
            runner.start(program).expect("it runs");
            ready.send((runner.servers().to_owned(), runner.stopper())).expect("the test waits");
            runner.run().expect("it ends").report
        });
        (caveat, told, run, started.recv().expect("it starts"))
    });
    for (caveat, told, run, (server, stopper)) in runs {
        assert_eq!(*told.0.lock().expect("nothing panics"), [caveat]);
        let mut stream = TcpStream::connect(server).expect("it listens");
        stream.write_all(API_VERSIONS).and(stream.read_exact(&mut [0; 8])).expect("it responds");
        stopper.stop();
        let report = run.join().expect("it doesn't panic");
        assert_eq!((report.connected, report.result), (true, ProgramResult::CantTell));
        assert!(report.caveats == [caveat] && report.verdict.contains(&report.caveats[0]));
    }
}

#[test]
fn a_runner_that_is_dropped_after_an_error_ends_its_program() {
    let (mut runner, mut program) = (runner(Arc::default(), Vec::new()), Command::new("sh"));
    let (mut output, pipe) = io::pipe().expect("there is a pipe");
    program.args(["-c", "(echo; sleep 60 && echo survived) & wait"]).stdout(pipe);
    runner.start(program).expect("it runs");
    output.read_exact(&mut [0]).expect("it has started");
    drop(runner);
    assert_eq!(io::read_to_string(output).expect("it is text"), "");
}
