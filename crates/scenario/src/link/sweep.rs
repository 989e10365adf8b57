//! The parts of a link that ask for a table: `&s=`, `&d=` and `&f=`.

use super::{LinkError, pack, packed_part};
use crate::secrets::mask;

/// Stands between two scripts, and in none.
const FORM_FEED: &str = "\u{c}";

/// What a table is made from.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Sweep {
    /// What is varied, each written as for `highwater sweep`.
    pub asked: Vec<String>,
    /// The scripts of the designs. A link without any means its own script.
    pub designs: Vec<String>,
    /// The lines of each further failure.
    pub failures: Vec<String>,
}

impl Sweep {
    /// What follows the script in a link.
    pub fn encode(&self) -> String {
        let part = |name: &str, texts: &[String], between: &str| {
            let masked = Vec::from_iter(texts.iter().map(|it| mask(it).replace(between, " ")));
            match texts.is_empty() {
                true => String::new(),
                false => format!("&{name}={}", pack(&masked.join(between))),
            }
        };
        part("s", &self.asked, "\n")
            + &part("d", &self.designs, FORM_FEED)
            + &part("f", &self.failures, FORM_FEED)
    }

    /// `None` if the link asks for no table.
    pub fn decode(link: &str) -> Option<Result<Sweep, LinkError>> {
        let scripts = |name| -> Result<Vec<String>, LinkError> {
            let all = packed_part(link, name).transpose()?;
            Ok(all.iter().flat_map(|it| it.split(FORM_FEED)).map(str::to_owned).collect())
        };
        Some(packed_part(link, "s=")?.and_then(|asked| {
            let asked = asked.lines().map(str::to_owned).collect();
            Ok(Sweep { asked, designs: scripts("d=")?, failures: scripts("f=")? })
        }))
    }
}
