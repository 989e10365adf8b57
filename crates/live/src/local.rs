//! What the tool's servers share: only this machine reaches them, and only who knows a secret.

use crate::Error;
use axum::http::HeaderMap;
use axum::http::header::{CACHE_CONTROL, CONTENT_TYPE, HOST, ORIGIN};
use axum::response::{IntoResponse, Response};
use std::net::{Ipv4Addr, SocketAddr, TcpListener};

pub const TEXT: &str = "text/plain; charset=utf-8";

/// Listens on the first of these ports that is free. Port 0 is any.
pub fn listen(ports: &[u16]) -> Result<(SocketAddr, TcpListener), Error> {
    let places = ports.iter().map(|port| SocketAddr::from((Ipv4Addr::LOCALHOST, *port)));
    let bound = TcpListener::bind(&*places.collect::<Vec<_>>());
    bound.and_then(|it| Ok((it.local_addr()?, it))).map_err(|error| {
        let message = format!("can't use port {}: {error}", ports[0]);
        Error::new(message, "choose another port, or leave out --port")
    })
}

/// A path that nobody can guess.
pub fn secret_root() -> Result<String, Error> {
    let mut secret = [0; 16];
    getrandom::fill(&mut secret).map_err(|error| format!("can't make a secret: {error}"))?;
    Ok(format!("/{:032x}/", u128::from_ne_bytes(secret)))
}

/// Whether the request is same-origin and addressed to localhost.
pub fn is_same_origin(headers: &HeaderMap) -> bool {
    let header = |name| headers.get(name).map(|value| value.to_str().unwrap_or_default());
    let host = header(HOST).unwrap_or_default();
    // Any port: readers may forward one from another machine.
    let name = host.rsplit_once(':').map_or(host, |(name, _)| name);
    ["127.0.0.1", "localhost"].contains(&name)
        && header(ORIGIN).is_none_or(|origin| origin.strip_prefix("http://") == Some(host))
}

pub fn reply(kind: &'static str, body: impl IntoResponse) -> Response {
    ([(CONTENT_TYPE, kind), (CACHE_CONTROL, "no-store")], body).into_response()
}
