//! The server behind the page. Only this machine reaches it, and only the page itself may write.

use super::saving::{Files, Save, address};
use super::script_file::ScriptFile;
use crate::failure::Failure;
use axum::Router;
use axum::body::Bytes;
use axum::extract::rejection::BytesRejection;
use axum::extract::{DefaultBodyLimit, State};
use axum::http::{HeaderMap, Method, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use highwater_live::local::{self, TEXT, is_same_origin, reply};
use highwater_scenario::link;
use highwater_scenario::text::FILE_MAX;
use highwater_words::Lang;
use include_dir::Dir;
use serde_json::json;
use std::io;
use std::net::{SocketAddr, TcpListener};
use std::path::Path;
use std::sync::{Arc, Mutex};

const INDEX: &str = "index.html";
/// A request to save holds two texts, and JSON writes a line end as two bytes.
const BODY_MAX: usize = 5 * FILE_MAX;

pub(crate) struct Server {
    listener: TcpListener,
    address: SocketAddr,
    site: Site,
}

/// What is served.
struct Site {
    /// Path of the page. Nobody can guess it, so no other page and no other user of this machine
    /// reaches the file. Neither does a page that is still open from an earlier call.
    root: String,
    page: &'static Dir<'static>,
    files: Files,
}

impl Server {
    /// Listens on the first of these ports that is free.
    pub(crate) fn new(
        page: &'static Dir<'static>,
        file: Option<ScriptFile>,
        ports: &[u16],
    ) -> Result<Server, Failure> {
        let ((address, listener), root) = (local::listen(ports)?, local::secret_root()?);
        Ok(Server { listener, address, site: Site { root, page, files: Files::new(file) } })
    }

    pub(crate) fn address(&self) -> String {
        format!("http://{}{}", self.address, self.site.root)
    }

    /// Serves until the program ends. It has one thread, so two saves never overlap.
    pub(crate) fn run(self) -> io::Result<()> {
        let router = Router::new().fallback(handle).layer(DefaultBodyLimit::max(BODY_MAX));
        let router = router.with_state(Arc::new(Mutex::new(self.site)));
        self.listener.set_nonblocking(true)?;
        tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(async {
            axum::serve(tokio::net::TcpListener::from_std(self.listener)?, router).await
        })
    }
}

async fn handle(
    State(site): State<Arc<Mutex<Site>>>,
    (method, uri, headers): (Method, Uri, HeaderMap),
    body: Result<Bytes, BytesRejection>,
) -> Response {
    let mut site = site.lock().expect("no request panics");
    let Some(path) = uri.path().strip_prefix(&site.root) else {
        return (StatusCode::NOT_FOUND, "This page is gone. Run `highwater open` again.")
            .into_response();
    };
    if !is_same_origin(&headers) {
        return StatusCode::FORBIDDEN.into_response();
    }
    site.answer(&method, path, body.as_deref().ok()).unwrap_or_else(|failure| {
        // A page that is closing can't show it. Reads are repeated every second.
        if method == Method::PUT {
            failure.report();
        }
        (StatusCode::INTERNAL_SERVER_ERROR, failure.message().to_owned()).into_response()
    })
}

impl Site {
    /// There is no `body` if it was too long, or didn't arrive whole.
    fn answer(
        &mut self,
        method: &Method,
        path: &str,
        body: Option<&[u8]>,
    ) -> Result<Response, Failure> {
        let index = path.strip_prefix("file/").and_then(|index| index.parse::<usize>().ok());
        let file = index.and_then(|index| Some((index, self.files.get(index)?)));
        Ok(match (method, file) {
            (&Method::GET, Some((_, file))) => reply(TEXT, read(file)?),
            (&Method::PUT, Some((index, file))) => {
                let save = body.and_then(|body| serde_json::from_slice::<Save>(body).ok());
                let why = "the page's request is too long or damaged";
                let save = save.ok_or_else(|| format!("{} isn't saved: {why}", file.name()))?;
                reply("application/json", json!(self.files.save(index, save)?).to_string())
            }
            (&Method::GET, None) if path.is_empty() => reply(kind(Path::new(INDEX)), self.index()?),
            (&Method::GET, None) => match self.page.get_file(path) {
                Some(file) => reply(kind(file.path()), file.contents()),
                None => StatusCode::NOT_FOUND.into_response(),
            },
            _ => StatusCode::METHOD_NOT_ALLOWED.into_response(),
        })
    }

    /// The page's document, with what it has to know before it starts: the address for links that
    /// others can open, and a script that connects the page with the file.
    fn index(&self) -> Result<String, Failure> {
        let page = self.page.get_file(INDEX).and_then(|file| file.contents_utf8());
        let public = link::public().map(|at| format!("<link rel=\"canonical\" href=\"{at}\">"));
        let file = self.files.first().map(connection).transpose()?;
        let head = format!("<head>{}{}", public.unwrap_or_default(), file.unwrap_or_default());
        Ok(page.unwrap_or_default().replacen("<head>", &head, 1))
    }
}

fn read(file: &ScriptFile) -> Result<String, Failure> {
    file.read().map_err(|error| error.about(&file.name(), Lang::En))
}

/// The script that connects the page with a file.
fn connection((index, file): (usize, &ScriptFile)) -> Result<String, Failure> {
    let opened = json!({ "address": address(index), "name": file.name(), "text": read(file)? });
    // `<` could end the script element.
    let opened = opened.to_string().replace('<', "\\u003c");
    let script = include_str!("file.js").replacen("OPENED", &opened, 1);
    Ok(format!("<script>{script}</script>"))
}

fn kind(path: &Path) -> &'static str {
    match path.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        _ => TEXT,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use include_dir::{DirEntry, File};
    use std::io::{Read, Write};
    use std::net::{Ipv4Addr, TcpStream};

    static PAGE: Dir = Dir::new("", &[DirEntry::File(File::new(INDEX, b"<head></head>"))]);

    /// Serves a file of this name. Gives the port and the path of the page.
    fn serve(file: &Path) -> (u16, String) {
        let server = Server::new(&PAGE, Some(ScriptFile::new(file)), &[0]).expect("a port is free");
        let (port, root) = (server.address.port(), server.site.root.clone());
        std::thread::spawn(move || server.run());
        (port, root)
    }

    /// Sends a request with these extra headers, and returns the response.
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
        let body = r#"{"lang": "en", "page": 1, "sequence": 1, "base": "", "text": "run 1s\n"}"#;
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

    /// What is saved can be opened again, so a longer text is refused.
    #[test]
    fn a_file_is_saved_up_to_the_limit_of_files() {
        let folder = tempfile::tempdir().expect("there is room for temporary files");
        let file = folder.path().join("long.hw");
        let (port, root) = serve(&file);
        let longest = "#".repeat(FILE_MAX);
        let save = |sequence: u32, base: &str, text: &str| {
            let body = format!(
                r#"{{"lang":"en","page":1,"sequence":{sequence},"base":"{base}","text":"{text}"}}"#
            );
            ask(port, &format!("PUT {root}file/0"), "Host: localhost", &body)
        };
        assert!(save(1, "", &longest).starts_with("HTTP/1.1 200"));
        let refused = save(2, &longest, &format!("{longest}#"));
        assert!(refused.starts_with("HTTP/1.1 500") && refused.contains("long.hw isn't saved"));
        assert_eq!(std::fs::metadata(&file).expect("it was written").len(), FILE_MAX as u64);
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
