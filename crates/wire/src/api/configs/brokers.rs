//! The settings that Kafka's brokers describe.

use std::sync::LazyLock;

/// Kafka's numbers for the types of settings.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Type {
    Boolean = 1,
    String,
    Int,
    Short,
    Long,
    Double,
    List,
    Class,
    Password,
}

pub(super) struct BrokerSetting {
    pub name: &'static str,
    pub kind: Type,
    pub is_dynamic: bool,
    pub default: Option<&'static str>,
}

/// By name.
pub(super) static ALL: LazyLock<Vec<BrokerSetting>> = LazyLock::new(|| {
    let lines = include_str!("../../../broker-settings.txt").lines();
    lines.filter(|line| !line.starts_with('#')).map(|it| row(it).expect("it is a row")).collect()
});

fn row(line: &'static str) -> Option<BrokerSetting> {
    let mut columns = line.split(' ');
    let name = columns.next()?;
    let kind = match columns.next()? {
        "boolean" => Type::Boolean,
        "string" => Type::String,
        "int" => Type::Int,
        "short" => Type::Short,
        "long" => Type::Long,
        "double" => Type::Double,
        "list" => Type::List,
        "class" => Type::Class,
        "password" => Type::Password,
        _ => return None,
    };
    let default = line.split_once('=').map(|(_, default)| default);
    Some(BrokerSetting { name, kind, is_dynamic: columns.next()? == "dynamic", default })
}

pub(super) fn find(name: &str) -> Option<&'static BrokerSetting> {
    ALL.binary_search_by_key(&name, |own| own.name).ok().map(|place| &ALL[place])
}
