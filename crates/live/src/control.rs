//! The local server, to which a test sends lines of script, which reports the result so far, and
//! which has the live page.

use crate::Printer;
use crate::driver::{Event, Events, Refusal};
use crate::local::{TEXT, is_same_origin, reply};
use crate::page::Page;
use crate::viewer::{self, Wish};
use axum::Router;
use axum::extract::{DefaultBodyLimit, Path, Request, State};
use axum::http::header::CONTENT_SECURITY_POLICY;
use axum::http::{HeaderMap, StatusCode};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use std::io;
use std::net::TcpListener;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;

/// Bytes of script in one request.
const LINES_MAX: usize = 64 << 10;

/// At the end: how long further pages have to ask, and how long their picture may then take.
const OTHER_PAGES: Duration = Duration::from_millis(400);
const LAST_PICTURE: Duration = Duration::from_secs(1);

const USAGE: &str =
    "POST lines of script to ${HIGHWATER_URL}script, or GET ${HIGHWATER_URL}report.\n";

/// The page runs only its own script, and no other page may frame it.
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; \
    connect-src 'self'; img-src data:; frame-ancestors 'none'";

struct Shared {
    events: Events,
    page: Page,
    printer: Arc<dyn Printer>,
    /// Started when a page first asks.
    viewer: OnceLock<viewer::Wishes>,
}

type Context = State<Arc<Shared>>;

pub(crate) struct Server {
    closing: oneshot::Sender<()>,
    serving: JoinHandle<io::Result<()>>,
}

impl Server {
    /// Lets open pages fetch their last picture.
    pub(crate) async fn close(self) {
        tokio::time::sleep(OTHER_PAGES).await;
        drop(self.closing);
        let _ = tokio::time::timeout(LAST_PICTURE, self.serving).await;
    }
}

/// Starts to serve, under the secret path `root`.
pub(crate) fn serve(
    (listener, root): (TcpListener, String),
    page: Page,
    events: Events,
    printer: Arc<dyn Printer>,
) -> io::Result<Server> {
    listener.set_nonblocking(true)?;
    let listener = tokio::net::TcpListener::from_std(listener)?;
    let file = |kind, text: &'static str| get(move || async move { reply(kind, text) });
    let router = Router::new()
        .route(&root, get(html))
        .route(&format!("{root}page.js"), file("text/javascript", include_str!("page.js")))
        .route(&format!("{root}page.css"), file("text/css", include_str!("page.css")))
        .route(&format!("{root}view/{{width}}/{{choice}}"), get(view))
        .route(&format!("{root}script"), post(script))
        .route(&format!("{root}report"), get(report))
        .fallback((StatusCode::NOT_FOUND, USAGE))
        .layer(DefaultBodyLimit::max(LINES_MAX))
        .layer(middleware::from_fn(same_origin))
        .with_state(Arc::new(Shared { events, page, printer, viewer: OnceLock::new() }));
    let (closing, closed) = oneshot::channel();
    let serving =
        axum::serve(listener, router).with_graceful_shutdown(async { drop(closed.await) });
    Ok(Server { closing, serving: tokio::spawn(serving.into_future()) })
}

async fn same_origin(request: Request, next: Next) -> Response {
    match is_same_origin(request.headers()) {
        true => next.run(request).await,
        false => StatusCode::FORBIDDEN.into_response(),
    }
}

/// The driver's answer to an event. There is none if the run has ended.
async fn ask<T>(
    events: &Events,
    event: impl FnOnce(oneshot::Sender<T>) -> Event,
) -> Result<T, StatusCode> {
    let (answer, answered) = oneshot::channel();
    let _ = events.send(event(answer));
    answered.await.map_err(|_| StatusCode::SERVICE_UNAVAILABLE)
}

async fn script(
    State(shared): Context,
    headers: HeaderMap,
    lines: String,
) -> Result<Response, StatusCode> {
    let (events, lang) = (&shared.events, shared.page.lang_for(&headers));
    let (status, text) = match ask(events, |answer| Event::Lines(lines, lang, answer)).await? {
        Ok(()) => return Ok(StatusCode::OK.into_response()),
        Err(Refusal::Wrong(text)) => (StatusCode::BAD_REQUEST, text),
        Err(Refusal::NoEffect(text)) => (StatusCode::CONFLICT, text),
    };
    Ok(reply(TEXT, (status, format!("{}\n", text.trim_end()))))
}

async fn report(State(shared): Context) -> Result<Response, StatusCode> {
    let report = ask(&shared.events, Event::Report).await?;
    let text = shared.printer.json(&report).map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)?;
    Ok(reply("application/json", text))
}

async fn html(State(shared): Context, headers: HeaderMap) -> impl IntoResponse {
    let html = shared.page.html(shared.page.lang_for(&headers).unwrap_or_default());
    ([(CONTENT_SECURITY_POLICY, POLICY)], reply("text/html; charset=utf-8", html))
}

async fn view(
    State(shared): Context,
    Path((width, choice)): Path<(u32, String)>,
    headers: HeaderMap,
) -> Result<Response, StatusCode> {
    let wish = Wish { width, choice, lang: shared.page.lang_for(&headers).unwrap_or_default() };
    let (answer, answered) = oneshot::channel();
    let _ = shared.viewer.get_or_init(|| viewer::start(shared.events.clone())).send((wish, answer));
    Ok(reply("application/json", answered.await.map_err(|_| StatusCode::SERVICE_UNAVAILABLE)?))
}
