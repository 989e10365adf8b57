//! The settings that a sandbox lets its reader change.

use highwater_scenario::Lang;
use highwater_scenario::edit::figure::choose;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Setting {
    pub key: String,
    pub values: Vec<String>,
    /// The index of its value.
    pub chosen: usize,
    /// As the author wrote it, such as `web acks=1,all`.
    choice: String,
}

impl Setting {
    pub(super) fn new(script: &str, choice: &str, lang: Lang) -> Result<Setting, String> {
        let no_setting = || highwater_words::sandbox(lang).no_setting(choice);
        if !choice.contains('=') {
            return Err(no_setting());
        }
        let found = choose(script, choice, lang)?;
        Ok(Setting {
            key: found.key.ok_or_else(no_setting)?,
            values: found.values,
            chosen: found.written,
            choice: choice.to_owned(),
        })
    }

    /// Its key, unless that is too long to stand beside others.
    pub fn label(&self, lang: Lang) -> &str {
        match &*self.key {
            "unclean.leader.election.enable" => highwater_words::term(lang).unclean,
            key => key,
        }
    }

    pub(super) fn with_value(&self, chosen: usize) -> Option<Setting> {
        (chosen < self.values.len()).then(|| Setting { chosen, ..self.clone() })
    }

    /// The script with the chosen value from its start.
    pub(super) fn written_into(&self, script: &str, lang: Lang) -> Result<String, String> {
        Ok(choose(script, &self.choice, lang)?.scripts.swap_remove(self.chosen))
    }

    /// The action that sets the value in a running cluster. Kafka has one only for some settings.
    pub(super) fn action(&self) -> String {
        let pair = format!("{}={}", self.key, self.values[self.chosen]);
        match self.choice.split_whitespace().next().unwrap_or_default() {
            "cluster" => format!("set cluster {pair}"),
            name => format!("set topic {name} {pair}"),
        }
    }
}
