//! Finds another program at a port that the tool is about to listen on.
//!
//! Linux refuses to bind a loopback address beside a listener on all addresses, such as Docker's.
//! macOS and Windows allow it, so only a connection shows that listener.

use crate::Error;
use std::io::ErrorKind;
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener, TcpStream};
use std::time::Duration;

/// On Linux, binding tells enough, and the other program need not see a connection.
const MUST_CONNECT: bool = !cfg!(target_os = "linux");
/// A listener on this machine answers at once, but Windows takes seconds to refuse.
const PATIENCE: Duration = Duration::from_millis(200);

/// Call it before binding the port on IPv4. Port 0 is any.
pub(crate) fn refuse_if_taken(port: u16) -> Result<(), Error> {
    if MUST_CONNECT && port != 0 && answers((Ipv4Addr::LOCALHOST, port).into()) {
        let message = format!("can't use port {port}: another program listens there");
        return Err(Error::new(message, "choose another port, or leave out --port"));
    }
    Ok(())
}

/// `localhost` also stands for this address.
pub(crate) fn is_taken_on_ipv6(port: u16) -> bool {
    let address = SocketAddr::from((Ipv6Addr::LOCALHOST, port));
    MUST_CONNECT && answers(address)
        || TcpListener::bind(address).is_err_and(|error| error.kind() == ErrorKind::AddrInUse)
}

fn answers(address: SocketAddr) -> bool {
    // A socket that the system gives this very port connects to itself.
    let own = TcpStream::connect_timeout(&address, PATIENCE).and_then(|it| it.local_addr());
    own.is_ok_and(|own| own != address)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_listener_on_all_addresses_answers() {
        let other = TcpListener::bind((Ipv4Addr::UNSPECIFIED, 0)).unwrap();
        assert!(answers((Ipv4Addr::LOCALHOST, other.local_addr().unwrap().port()).into()));
    }

    #[test]
    fn a_port_without_a_listener_does_not_answer() {
        let kept = tokio::net::TcpSocket::new_v4().unwrap();
        kept.bind((Ipv4Addr::LOCALHOST, 0).into()).unwrap();
        assert!(!answers(kept.local_addr().unwrap()));
    }
}
