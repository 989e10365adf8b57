//! The server behind the page. Only this machine reaches it, and only the page itself may write.

use super::script_file::ScriptFile;
use crate::failure::Failure;
use highwater_scenario::link;
use highwater_words::{Lang, fill, texts};
use include_dir::Dir;
use serde_json::json;
use std::collections::BTreeMap;
use std::collections::hash_map::RandomState;
use std::hash::BuildHasher;
use std::io::{self, Write};
use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use tiny_http::{Method, Request, StatusCode};

/// A response as it is sent.
type Reply = Vec<u8>;

pub struct Server {
    http: tiny_http::Server,
    /// Path of the page. Nobody can guess it, so no other page and no other user of this machine
    /// reaches the file. Neither does a page that is still open from an earlier call.
    root: String,
    page: &'static Dir<'static>,
    /// The file that the page was opened with, and those that were written beside it.
    files: Vec<ScriptFile>,
}

impl Server {
    /// Listens on the first of these ports that is free.
    pub fn new(
        page: &'static Dir<'static>,
        file: Option<ScriptFile>,
        ports: &[u16],
    ) -> Result<Server, Failure> {
        let places = ports.iter().map(|port| SocketAddr::from((Ipv4Addr::LOCALHOST, *port)));
        let http = tiny_http::Server::http(&*places.collect::<Vec<_>>()).map_err(|error| {
            let message = format!("can't use port {}: {error}", ports[0]);
            Failure::new(message, "choose another port, or leave out --port")
        })?;
        // Hashes with keys that the standard library takes from the operating system.
        let random = || RandomState::new().hash_one(0);
        let root = format!("/{:016x}{:016x}/", random(), random());
        Ok(Server { http, root, page, files: file.into_iter().collect() })
    }

    pub fn address(&self) -> String {
        format!("http://{}{}", self.http.server_addr(), self.root)
    }

    /// Serves until the program ends.
    pub fn run(mut self) {
        while let Ok(mut request) = self.http.recv() {
            let reply = self.answer(&mut request).unwrap_or_else(|error| {
                // A page that is closing can't show it.
                let _ = writeln!(io::stderr(), "error: {error}");
                reply(500, "text/plain", error.to_string())
            });
            let mut connection = request.into_writer();
            // A browser that has left needs no answer.
            let _ = connection.write_all(&reply).and_then(|()| connection.flush());
        }
    }

    fn answer(&mut self, request: &mut Request) -> io::Result<Reply> {
        let path = request.url().split('?').next().unwrap_or_default();
        let Some(path) = path.strip_prefix(&self.root).map(str::to_owned) else {
            return Ok(reply(404, "text/plain", "This page is gone. Run `highwater open` again."));
        };
        if !is_own(request) {
            return Ok(reply(403, "text/plain", ""));
        }
        let number = path.strip_prefix("file/").and_then(|number| number.parse::<usize>().ok());
        let file = number.and_then(|number| self.files.get(number)).cloned();
        Ok(match (request.method(), file) {
            (Method::Get, Some(file)) => reply(200, "text/plain", file.read()?),
            (Method::Put, Some(file)) => self.save(&file, request)?,
            (Method::Get, None) if path.is_empty() => reply(200, "text/html", self.index()?),
            (Method::Get, None) => match self.page.get_file(&path) {
                Some(file) => reply(200, kind(file.path()), file.contents()),
                None => reply(404, "text/plain", ""),
            },
            _ => reply(405, "text/plain", ""),
        })
    }

    /// Saves a script, which comes with the page's language and the text that it was made from.
    fn save(&mut self, file: &ScriptFile, request: &mut Request) -> io::Result<Reply> {
        let (lang, base, text): (String, String, String) =
            serde_json::from_reader(request.as_reader())?;
        let saved = file.save(&base, &text)?;
        let (name, copy) = (file.name(), saved.name());
        let known = self.files.iter().position(|file| *file == saved);
        let number = known.unwrap_or(self.files.len());
        let told = |lang| fill(texts(lang).open.copied, &[&name, &copy]);
        if known.is_none() {
            // A page that is closing can't show it.
            let _ = writeln!(io::stderr(), "{}", told(Lang::En));
            self.files.push(saved);
        }
        let message = told(Lang::from_tag(&lang).unwrap_or_default());
        let answer = json!({ "address": address(number), "name": copy, "message": message });
        Ok(reply(200, "application/json", answer.to_string()))
    }

    /// The page's document, with what it has to know before it starts: the address for links that
    /// others can open, and a script that connects the page with the file.
    fn index(&self) -> io::Result<String> {
        let page = self.page.get_file("index.html").and_then(|file| file.contents_utf8());
        let public = link::public().map(|at| format!("<link rel=\"canonical\" href=\"{at}\">"));
        let file = self.files.first().map(connection).transpose()?;
        let head = format!("<head>{}{}", public.unwrap_or_default(), file.unwrap_or_default());
        Ok(page.unwrap_or_default().replacen("<head>", &head, 1))
    }
}

/// The script that connects the page with a file.
fn connection(file: &ScriptFile) -> io::Result<String> {
    let name = file.name();
    let lost =
        |(lang, tag): &(Lang, &'static str)| (*tag, fill(texts(*lang).open.not_saved, &[&name]));
    let lost: BTreeMap<_, _> = Lang::ALL.iter().map(lost).collect();
    let text = file.read()?;
    let opened = json!({ "address": address(0), "name": name, "text": text, "lost": lost });
    // `<` could end the script element.
    let opened = opened.to_string().replace('<', "\\u003c");
    let script = include_str!("file.js").replacen("OPENED", &opened, 1);
    Ok(format!("<script>{script}</script>"))
}

/// Where the page reads and writes a file, from its own address.
fn address(number: usize) -> String {
    format!("file/{number}")
}

/// Whether a page of this machine asks for itself.
fn is_own(request: &Request) -> bool {
    let header = |name: &'static str| {
        request.headers().iter().find(|header| header.field.equiv(name)).map(|h| h.value.as_str())
    };
    let host = header("Host").unwrap_or_default();
    // Any port: readers may forward one from another machine.
    let name = host.rsplit_once(':').map_or(host, |(name, _)| name);
    ["127.0.0.1", "localhost"].contains(&name)
        && header("Origin").is_none_or(|origin| origin.strip_prefix("http://") == Some(host))
}

fn kind(path: &Path) -> &'static str {
    match path.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html",
        Some("js") => "text/javascript",
        Some("css") => "text/css",
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        _ => "text/plain",
    }
}

/// Has the browser close the connection, which `tiny_http`'s own responses can't. When several
/// connections open at once, it may not read one of them until another is closed.
fn reply(status: u16, kind: &str, body: impl Into<Vec<u8>>) -> Reply {
    let charset = if kind.starts_with("text/") { "; charset=utf-8" } else { "" };
    let (reason, body) = (StatusCode(status).default_reason_phrase(), body.into());
    let head = format!(
        "HTTP/1.1 {status} {reason}\r\nContent-Type: {kind}{charset}\r\nContent-Length: {}\r\n\
         Cache-Control: no-store\r\nConnection: close\r\n\r\n",
        body.len(),
    );
    [head.into_bytes(), body].concat()
}

#[cfg(test)]
mod tests {
    use super::*;
    use include_dir::{DirEntry, File};
    use std::io::Read;
    use std::net::TcpStream;

    const INDEX: File = File::new("index.html", b"<head></head>");
    static PAGE: Dir = Dir::new("", &[DirEntry::File(INDEX)]);

    /// Serves a file of this name. Gives the port and the path of the page.
    fn serve(file: &Path) -> (u16, String) {
        let server = Server::new(&PAGE, Some(ScriptFile::new(file)), &[0]).expect("a port is free");
        let port = server.http.server_addr().to_ip().expect("it has a port").port();
        let root = server.root.clone();
        std::thread::spawn(move || server.run());
        (port, root)
    }

    /// The answer to a request, which `headers` complete.
    fn ask(port: u16, request: &str, headers: &str, body: &str) -> String {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).expect("it listens");
        let length = body.len();
        let head = format!("{request} HTTP/1.1\r\nConnection: close\r\nContent-Length: {length}");
        write!(stream, "{head}\r\n{headers}\r\n\r\n{body}").expect("it reads");
        let mut answer = String::new();
        stream.read_to_string(&mut answer).expect("it answers");
        answer
    }

    #[test]
    fn only_the_page_itself_may_write() {
        let file = std::env::temp_dir().join(format!("highwater-{}-own.hw", std::process::id()));
        let (port, root) = serve(&file);
        let save = format!("PUT {root}file/0");
        let body = r#"["en", "", "run 1s\n"]"#;
        let own = format!("Host: 127.0.0.1:{port}");
        for (request, headers, status) in [
            ("PUT /file/0", own.clone(), 404),
            (&*save, format!("{own}\r\nOrigin: http://example.org"), 403),
            (&*save, format!("{own}\r\nOrigin: null"), 403),
            (&*save, format!("Host: example.org:{port}"), 403),
            (&*format!("PUT {root}file/7"), own.clone(), 405),
        ] {
            let answer = ask(port, request, &headers, body);
            assert!(answer.starts_with(&format!("HTTP/1.1 {status}")), "{headers}: {answer}");
            assert!(!file.exists(), "{headers}");
        }
        let answer = ask(port, &save, &format!("{own}\r\nOrigin: http://127.0.0.1:{port}"), body);
        assert!(answer.starts_with("HTTP/1.1 200"), "{answer}");
        assert_eq!(std::fs::read_to_string(&file).expect("it was written"), "run 1s\n");
        std::fs::remove_file(&file).expect("it was made here");
    }

    /// No text of a script can end the element that holds it.
    #[test]
    fn the_page_has_the_script() {
        let file = std::env::temp_dir().join(format!("highwater-{}-page.hw", std::process::id()));
        std::fs::write(&file, "# </script><b>\n").expect("there is room for temporary files");
        let (port, root) = serve(&file);
        let page = ask(port, &format!("GET {root}"), "Host: localhost", "");
        assert!(page.contains(r"# \u003c/script>\u003cb>\n") && page.ends_with("</script></head>"));
        std::fs::remove_file(&file).expect("it was made here");
    }
}
