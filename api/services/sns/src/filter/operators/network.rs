//! IP addresses and networks.

use std::net::IpAddr;

use ipnet::IpNet;

use crate::filter::error::FilterPolicyError;

/// The bytes of an address: 4 or 16.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::filter) struct IpBytes(Vec<u8>);

/// A range of addresses.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::filter) struct IpRange {
    first: IpBytes,
    last: IpBytes,
}

impl IpBytes {
    /// Parses an IP address.
    pub(in crate::filter) fn parse(text: &str) -> Option<IpBytes> {
        parse_ip(text).map(IpBytes::of)
    }

    fn of(ip: IpAddr) -> IpBytes {
        IpBytes(match ip {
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

impl IpRange {
    /// The network of a single address.
    pub(super) fn of_one(address: IpBytes) -> IpRange {
        IpRange { first: address.clone(), last: address }
    }

    /// Reads CIDR notation, such as `10.0.0.0/24`. AWS rejects networks of a single address.
    pub(super) fn parse(text: &str) -> Result<IpRange, FilterPolicyError> {
        let is_one = |(_, bits): &(_, &str)| !bits.is_empty() && !bits.contains('/');
        let Some((ip, bits)) = text.split_once('/').filter(is_one) else {
            return Err(FilterPolicyError::new("Malformed CIDR, one '/' required"));
        };
        let Ok(bits) = bits.parse::<i32>() else {
            let reason = "Malformed CIDR, mask bits must be an integer";
            return Err(FilterPolicyError::new(reason));
        };
        let Ok(bits) = usize::try_from(bits) else {
            let reason = "Malformed CIDR, mask bits must not be negative";
            return Err(FilterPolicyError::new(reason));
        };
        let Some(address) = parse_ip(ip) else {
            let what = if looks_like_one(ip) { "Invalid" } else { "Nonstandard" };
            return Err(FilterPolicyError::new(format!("{what} IP address: {ip}")));
        };
        let (version, bits_max) = if address.is_ipv4() { (4, 32) } else { (6, 128) };
        let bits = u8::try_from(bits).ok().filter(|bits| *bits < bits_max);
        let Some(network) = bits.and_then(|bits| IpNet::new(address, bits).ok()) else {
            let reason = format!("IPv{version} mask bits must be < {bits_max}");
            return Err(FilterPolicyError::new(reason));
        };
        Ok(IpRange {
            first: IpBytes::of(network.network()),
            last: IpBytes::of(network.broadcast()),
        })
    }

    /// Whether an address belongs to the network.
    ///
    /// AWS compares the digits of addresses from the left and stops once they decide, even if one
    /// address is of IPv4 and the other of IPv6. `0.0.0.0/0` thus has all addresses of both.
    pub(in crate::filter) fn contains(&self, address: &IpBytes) -> bool {
        let (IpBytes(first), IpBytes(last), IpBytes(found)) = (&self.first, &self.last, address);
        if found.len() < first.len() {
            let length = found.len();
            first[..length] < found[..] && found[..] < last[..length]
        } else {
            let found = &found[..first.len()];
            first[..] <= *found && *found <= last[..]
        }
    }
}
