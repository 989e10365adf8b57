//! The page. It draws; all else is done by its engine (`bin/engine.rs`).

fn main() {
    highwater_web::app::start();
}
