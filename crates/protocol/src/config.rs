//! Settings by Kafka's names, with the defaults of Kafka 4.3.
//!
//! A field is named after its key with underscores. Times keep Kafka's `_ms` in the name and are
//! typed [`Micros`], whatever the unit in the name.

/// Declares a configuration: fields with their defaults, which can be set by Kafka's names.
macro_rules! config {
    ($(#[$doc:meta])* $name:ident {
        $($(#[$field_doc:meta])* $field:ident: $type:ty = $default:expr,)*
    }) => {
        $(#[$doc])*
        #[derive(Clone, PartialEq, Eq, Debug)]
        pub struct $name {
            $($(#[$field_doc])* pub $field: $type,)*
        }

        impl Default for $name {
            fn default() -> Self {
                $name { $($field: $default,)* }
            }
        }

        impl $name {
            /// The field of a setting such as `linger.ms`; `None` if there is no such setting here.
            pub fn setting(&mut self, key: &str) -> Option<&mut dyn super::Setting> {
                let name = key.replace('.', "_");
                $(if name == stringify!($field) {
                    return Some(&mut self.$field);
                })*
                None
            }
        }
    };
}

mod broker;
mod client;
mod features;

pub use broker::BrokerConfig;
pub use client::{AdminConfig, AutoOffsetReset, CommitMode, ConsumerConfig, ProducerConfig};
pub use features::Features;

pub use broker::ControllerConfig;

use crate::group::GroupProtocol;
use crate::message::IsolationLevel;
use crate::metadata::ConfigKey;
use crate::time::Micros;
use crate::types::Acks;

/// A field that a number can set: microseconds for a time, 1 for `true`.
pub trait Setting {
    /// Sets the number, or the largest that fits. False if the field can't be a number.
    fn set(&mut self, number: u64) -> bool;
}

macro_rules! setting {
    ($($(#[$attribute:meta])? $type:ty: $number:ident => $value:expr;)*) => {
        $($(#[$attribute])? impl Setting for $type {
            fn set(&mut self, $number: u64) -> bool {
                let value: Option<$type> = $value;
                value.is_some_and(|value| {
                    *self = value;
                    true
                })
            }
        })*
    };
}

setting! {
    bool: number => Some(number != 0);
    u8: number => Some(number.try_into().unwrap_or(u8::MAX));
    u16: number => Some(number.try_into().unwrap_or(u16::MAX));
    u32: number => Some(number.try_into().unwrap_or(u32::MAX));
    u64: number => Some(number);
    Micros: number => Some(Micros(number));
    Option<Micros>: number => Some(Some(Micros(number)));
    Option<u16>: _number => None;
    Option<String>: _number => None;
    Vec<(ConfigKey, i64)>: _number => None;
    Acks: _number => None;
    AutoOffsetReset: _number => None;
    IsolationLevel: _number => None;
    GroupProtocol: _number => None;
    CommitMode: _number => None;
    &'static str: _number => None;
}

pub(crate) const fn ms(millis: u64) -> Micros {
    Micros::from_millis(millis)
}
