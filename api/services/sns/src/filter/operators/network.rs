//! IP addresses and networks of them.

use std::net::IpAddr;

use crate::filter::error::PolicyError;

/// The bytes of an address: 4 or 16.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::filter) struct Address(Vec<u8>);

/// The addresses from one to another.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::filter) struct Network {
    first: Address,
    last: Address,
}

impl Address {
    /// The address that a text spells.
    pub(in crate::filter) fn parse(text: &str) -> Option<Address> {
        if !looks_like_one(text) {
            return None;
        }
        let bytes = match text.parse::<IpAddr>().ok()?.to_canonical() {
            IpAddr::V4(ip) => ip.octets().to_vec(),
            IpAddr::V6(ip) => ip.octets().to_vec(),
        };
        Some(Address(bytes))
    }
}

/// Whether a text is of the form that AWS tries to parse. Most texts are not, and cost little here.
fn looks_like_one(text: &str) -> bool {
    if text.contains(':') {
        text.bytes().all(|b| b.is_ascii_hexdigit() || b == b':')
    } else {
        let is_number = |part: &str| !part.is_empty() && part.bytes().all(|b| b.is_ascii_digit());
        text.split('.').count() == 4 && text.split('.').all(is_number)
    }
}

impl Network {
    /// The network of a single address.
    pub(super) fn of_one(address: Address) -> Network {
        Network {
            first: address.clone(),
            last: address,
        }
    }

    /// Reads CIDR notation, such as `10.0.0.0/24`. AWS refuses networks of a single address.
    pub(super) fn parse(text: &str) -> Result<Network, PolicyError> {
        let is_one = |(_, bits): &(_, &str)| !bits.is_empty() && !bits.contains('/');
        let Some((ip, bits)) = text.split_once('/').filter(is_one) else {
            return Err(PolicyError::new("Malformed CIDR, one '/' required"));
        };
        let Ok(bits) = bits.parse::<i32>() else {
            let reason = "Malformed CIDR, mask bits must be an integer";
            return Err(PolicyError::new(reason));
        };
        let Ok(bits) = usize::try_from(bits) else {
            let reason = "Malformed CIDR, mask bits must not be negative";
            return Err(PolicyError::new(reason));
        };
        let Some(address) = Address::parse(ip) else {
            let what = if looks_like_one(ip) {
                "Invalid"
            } else {
                "Nonstandard"
            };
            return Err(PolicyError::new(format!("{what} IP address: {ip}")));
        };
        let (version, bits_max) = if address.0.len() == 4 { (4, 32) } else { (6, 128) };
        if bits >= bits_max {
            let reason = format!("IPv{version} mask bits must be < {bits_max}");
            return Err(PolicyError::new(reason));
        }
        let fixed = |at: usize| match bits.saturating_sub(at * 8) {
            0 => 0,
            fixed @ 1..8 => !(0xff_u8 >> fixed),
            _ => 0xff,
        };
        let bytes = || address.0.iter().enumerate();
        Ok(Network {
            first: Address(bytes().map(|(at, byte)| byte & fixed(at)).collect()),
            last: Address(bytes().map(|(at, byte)| byte | !fixed(at)).collect()),
        })
    }

    /// Whether an address belongs to the network.
    ///
    /// AWS compares the digits of addresses from the left and stops once they decide, even if one
    /// address is of IPv4 and the other of IPv6. `0.0.0.0/0` thus has all addresses of both.
    pub(in crate::filter) fn contains(&self, address: &Address) -> bool {
        let (Address(first), Address(last), Address(found)) = (&self.first, &self.last, address);
        if found.len() < first.len() {
            let length = found.len();
            first[..length] < found[..] && found[..] < last[..length]
        } else {
            let found = &found[..first.len()];
            first[..] <= *found && *found <= last[..]
        }
    }
}
