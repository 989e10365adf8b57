//! The local server, to which a test sends lines of script, and which reports the result so far.

use super::driver::{Event, Events, Refusal};
use crate::json;
use crate::local::{TEXT, is_same_origin, reply};
use axum::Router;
use axum::extract::{DefaultBodyLimit, Request, State};
use axum::http::StatusCode;
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use std::io;
use std::net::TcpListener;
use tokio::sync::oneshot;

/// Bytes of script in one request.
const LINES_MAX: usize = 64 << 10;

const USAGE: &str =
    "POST lines of script to ${HIGHWATER_URL}script, or GET ${HIGHWATER_URL}report.\n";

/// Starts to serve, under the secret path `root`.
pub fn serve(listener: TcpListener, root: String, events: Events) -> io::Result<()> {
    listener.set_nonblocking(true)?;
    let listener = tokio::net::TcpListener::from_std(listener)?;
    let router = Router::new()
        .route(&format!("{root}script"), post(script))
        .route(&format!("{root}report"), get(report))
        .fallback((StatusCode::NOT_FOUND, USAGE))
        .layer(DefaultBodyLimit::max(LINES_MAX))
        .layer(middleware::from_fn(same_origin))
        .with_state(events);
    tokio::spawn(async { axum::serve(listener, router).await });
    Ok(())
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

async fn script(State(events): State<Events>, lines: String) -> Result<Response, StatusCode> {
    let (status, text) = match ask(&events, |answer| Event::Lines(lines, answer)).await? {
        Ok(()) => return Ok(StatusCode::OK.into_response()),
        Err(Refusal::Wrong(text)) => (StatusCode::BAD_REQUEST, text),
        Err(Refusal::NoEffect(text)) => (StatusCode::CONFLICT, text),
    };
    Ok(reply(TEXT, (status, format!("{}\n", text.trim_end()))))
}

async fn report(State(events): State<Events>) -> Result<Response, StatusCode> {
    let mut text = Vec::new();
    let report = ask(&events, Event::Report).await?;
    json::write(&report, &mut text).map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)?;
    Ok(reply("application/json", text))
}
