//! IP addresses and networks.

use std::net::IpAddr;

use ipnet::IpNet;

use crate::filter::error::PolicyError;

/// The bytes of an address: 4 or 16.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::filter) struct Address(Vec<u8>);

/// A range of addresses.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::filter) struct Network {
    first: Address,
    last: Address,
}

impl Address {
    /// Parses an IP address.
    pub(in crate::filter) fn parse(text: &str) -> Option<Address> {
        parse_ip(text).map(Address::of)
    }

    fn of(ip: IpAddr) -> Address {
        Address(match ip {
            IpAddr::V4(ip) => ip.octets().to_vec(),
            IpAddr::V6(ip) => ip.octets().to_vec(),
        })
    }
}

fn parse_ip(text: &str) -> Option<IpAddr> {
    let ip: IpAddr = looks_like_one(text).then(|| text.parse().ok())??;
    Some(ip.to_canonical())
}

/// Whether a string has a form that AWS tries to parse. This rejects most strings cheaply.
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
        Network { first: address.clone(), last: address }
    }

    /// Reads CIDR notation, such as `10.0.0.0/24`. AWS rejects networks of a single address.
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
        let Some(address) = parse_ip(ip) else {
            let what = if looks_like_one(ip) { "Invalid" } else { "Nonstandard" };
            return Err(PolicyError::new(format!("{what} IP address: {ip}")));
        };
        let (version, bits_max) = if address.is_ipv4() { (4, 32) } else { (6, 128) };
        let bits = u8::try_from(bits).ok().filter(|bits| *bits < bits_max);
        let Some(network) = bits.and_then(|bits| IpNet::new(address, bits).ok()) else {
            let reason = format!("IPv{version} mask bits must be < {bits_max}");
            return Err(PolicyError::new(reason));
        };
        Ok(Network {
            first: Address::of(network.network()),
            last: Address::of(network.broadcast()),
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
