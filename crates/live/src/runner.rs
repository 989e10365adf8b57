//! One run, from its ports to its end.
//!
//! The caller's thread drives the simulation by the clock. A second thread has the sockets, the
//! local server and the child process, and sends it events. A third draws the live page, if one
//! asks.

use crate::child::{Child, Keeping, Orders, Stopper};
use crate::control::{self, Server};
use crate::driver::{Conductor, Driver, Event, Events, Life, Program};
use crate::hooks::{Dependency, Killer};
use crate::output::Output;
use crate::page::Page;
use crate::presence::{Others, Presence};
use crate::sockets::{self, Broker};
use crate::{Error, Options, Script, journal, local};
use highwater_report::program::ProgramReport;
use std::io::{self, Write};
use std::process::Command;
use std::sync::mpsc;
use std::thread;
use tokio::runtime::{self, Runtime};
use tokio::sync::oneshot;

pub struct Runner {
    servers: String,
    url: String,
    driver: Driver,
    server: Server,
    child: Child,
    orders: Orders,
    events: Events,
    inbox: mpsc::Receiver<Event>,
    runtime: Runtime,
}

impl Runner {
    /// From now on, a signal to this process ends the run with its verdict.
    pub fn new(script: Script, brokers: Vec<Broker>, options: Options) -> Result<Runner, Error> {
        let ((address, listener), root) = (local::listen(&[0])?, local::secret_root()?);
        let servers = sockets::bootstrap_servers(&brokers);
        let url = format!("http://{address}{root}");
        let runtime = runtime::Builder::new_current_thread().enable_all().build()?;
        let _entered = runtime.enter();
        let (events, inbox) = mpsc::channel();
        let page = Page { servers: servers.clone(), lang: options.page_lang };
        let printer = options.printer.clone();
        let server = control::serve((listener, root), page, events.clone(), printer)?;
        let (mut child, orders) = Child::new(options.time_limit)?;
        let (hooks, lang) = (options.hooks.clone(), script.source.lang);
        let shell = hooks.shell(&servers, lang);
        let ports = brokers.into_iter().map(|broker| sockets::serve(broker, events.clone()));
        let mut driver = Driver::new(script, ports.collect::<Result<_, _>>()?, options);
        let is_connected = driver.is_connected.clone();
        child.killer =
            hooks.kill.map(|command| Killer { shell: shell.clone(), command, is_connected });
        let dependency = |commands| Dependency::new(commands, (shell, lang), events.clone());
        driver.dependency = hooks.break_and_mend.map(dependency).transpose()?;
        Ok(Runner { servers, url, driver, server, child, orders, events, inbox, runtime })
    }

    /// The value for `bootstrap.servers`.
    pub fn servers(&self) -> &str {
        &self.servers
    }

    /// The address of the live page.
    pub fn url(&self) -> &str {
        &self.url
    }

    pub fn stopper(&self) -> Stopper {
        self.child.stopper.clone()
    }

    /// Starts the program, with the addresses in its environment. The run ends when it does.
    pub fn start(&mut self, program: Command) -> Result<(), Error> {
        self.keep(program, Keeping::Attended)
    }

    /// Runs a program under test. The run goes on until the conductor stops it.
    pub(crate) fn conduct(
        mut self,
        (program, output): (Command, Output),
        others: Others,
        conductor: Conductor,
    ) -> Result<Ended, Error> {
        self.driver.keep_sightings();
        self.driver.output = output;
        self.driver.presence = Some(Presence::new(others));
        self.driver.start_clock();
        self.keep(program, Keeping::Tested(self.url.clone()))?;
        self.serve(Some(conductor))
    }

    /// A script that starts the program itself has its time run from now on.
    fn keep(&mut self, mut program: Command, keeping: Keeping) -> Result<(), Error> {
        let _entered = self.runtime.enter();
        program.env("HIGHWATER_URL", &self.url);
        program.env("KAFKA_BOOTSTRAP_SERVERS", &self.servers);
        program.env("SPRING_KAFKA_BOOTSTRAP_SERVERS", &self.servers);
        self.child.set_program(program, keeping);
        let life = if self.driver.script().starts_program() { Life::Down } else { Life::Running };
        let (orders, stopper) = (self.orders.clone(), self.stopper());
        self.driver.program = Some(Program { orders, stopper, life, exits: Vec::new(), line: 0 });
        if life == Life::Down {
            self.driver.start_clock();
            return Ok(());
        }
        self.child.start()
    }

    /// Serves until the run and its program have ended.
    pub fn run(self) -> Result<Ended, Error> {
        self.serve(None)
    }

    fn serve(self, conductor: Option<Conductor>) -> Result<Ended, Error> {
        let Runner { driver, server, child, events, inbox, runtime, .. } = self;
        let (running, driving) = oneshot::channel();
        let outside = thread::spawn(move || {
            runtime.block_on(child.supervise(events, running));
            runtime
        });
        let ended = driver.drive(&inbox, conductor);
        let was_watched = ended.as_ref().is_ok_and(|ended| ended.see_off(&inbox));
        drop((inbox, driving));
        let runtime = outside.join().expect("the sockets' thread doesn't panic");
        if was_watched {
            runtime.block_on(server.close());
        }
        ended.map(|driver| Ended { report: driver.report(), driver })
    }
}

pub struct Ended {
    pub report: ProgramReport,
    pub(crate) driver: Driver,
}

impl Ended {
    pub fn write_journal(&self, out: &mut dyn Write) -> io::Result<()> {
        journal::write(&self.driver, &self.report, out)
    }
}
