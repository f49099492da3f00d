// Models Kubernetes' libraries for IP addresses and ranges.
import { formatIpv4 } from '../../../lib/ipv4.ts';
import { quote } from '../../status.ts';
import { addressValue, formatIpv6, isCidr, isIP, isIPv4 } from '../../validation/ip.ts';
import { CelError, Opaque, succeeds, type Functions } from '../values.ts';

export const IP = 'net.IP';
export const CIDR = 'net.CIDR';

interface Address {
  readonly bits: 32 | 128;
  readonly value: bigint;
}
type Ip = Opaque<Address>;
type Cidr = Opaque<Address & { readonly prefix: number }>;

/** The text must be a valid address. */
function read(text: string): Address {
  const value = addressValue(text);
  if (isIPv4(text)) return { bits: 32, value };
  if (value >> 32n === 0xffffn) throw new CelError(`IPv4-mapped IPv6 address ${quote(text)} is not allowed`);
  return { bits: 128, value };
}

const write = ({ bits, value }: Address): string => (bits === 32 ? formatIpv4(Number(value)) : formatIpv6(value));

const ipOf = (address: Address): Ip => new Opaque(IP, address, write(address));
const cidrOf = (address: Address, prefix: number): Cidr =>
  new Opaque(CIDR, { ...address, prefix }, `${write(address)}/${prefix}`);

function toIp(text: string): Ip {
  if (isIP(text)) return ipOf(read(text));
  if (text.includes('%') && isIP(text.slice(0, text.indexOf('%'))))
    throw new CelError(`IP address ${quote(text)} with zone value is not allowed`);
  throw new CelError(
    `IP Address ${quote(text)} parse error during conversion from string: ParseAddr(${quote(text)}): unable to parse IP`,
  );
}

function toCidr(text: string): Cidr {
  const [address = '', prefix] = text.split('/');
  if (isCidr(text)) return cidrOf(read(address), Number(prefix));
  const reason =
    prefix === undefined
      ? "no '/'"
      : isIP(address)
        ? 'prefix length out of range'
        : `ParseAddr(${quote(address)}): unable to parse IP`;
  throw new CelError(
    `network address parse error during conversion from string: netip.ParsePrefix(${quote(text)}): ${reason}`,
  );
}

function masked({ bits, value }: Address, prefix: number): Address {
  const rest = BigInt(bits - prefix);
  return { bits, value: (value >> rest) << rest };
}

function holds({ data: range }: Cidr, { data: address }: Ip): boolean {
  return range.bits === address.bits && masked(address, range.prefix).value === masked(range, range.prefix).value;
}

const holdsRange = (outer: Cidr, inner: Cidr): boolean => outer.data.prefix <= inner.data.prefix && holds(outer, inner);

function within(...texts: readonly string[]): (ip: Ip) => boolean {
  const ranges = texts.map(toCidr);
  return (ip) => ranges.some((range) => holds(range, ip));
}

const isLoopback = within('127.0.0.0/8', '::1/128');
const isLinkLocal = within('169.254.0.0/16', 'fe80::/10');
const isSpecial = within('0.0.0.0/32', '::/128', '255.255.255.255/32', '224.0.0.0/4', 'ff00::/8');

export const NETWORK_FUNCTIONS: Functions = {
  [`ip(string): ${IP}`]: toIp,
  'isIP(string): bool': (text: string) => isIP(text) && succeeds(() => toIp(text)),
  'ip_isCanonical(string): bool': (text: string) => toIp(text).text === text,
  [`string(${IP}): string`]: ({ text }: Ip) => text,
  [`${IP}.family(): int`]: ({ data }: Ip) => (data.bits === 32 ? 4n : 6n),
  [`${IP}.isUnspecified(): bool`]: ({ data }: Ip) => data.value === 0n,
  [`${IP}.isLoopback(): bool`]: isLoopback,
  [`${IP}.isLinkLocalUnicast(): bool`]: isLinkLocal,
  [`${IP}.isLinkLocalMulticast(): bool`]: ({ data: { bits, value } }: Ip) =>
    bits === 32 ? value >> 8n === 0xe00000n : ((value >> 112n) & 0xff0fn) === 0xff02n,
  [`${IP}.isGlobalUnicast(): bool`]: (ip: Ip) => !isSpecial(ip) && !isLoopback(ip) && !isLinkLocal(ip),
  [`cidr(string): ${CIDR}`]: toCidr,
  'isCIDR(string): bool': (text: string) => isCidr(text) && succeeds(() => toCidr(text)),
  [`string(${CIDR}): string`]: ({ text }: Cidr) => text,
  [`${CIDR}.containsIP(${IP}): bool`]: holds,
  [`${CIDR}.containsIP(string): bool`]: (range: Cidr, text: string) => holds(range, toIp(text)),
  [`${CIDR}.containsCIDR(${CIDR}): bool`]: holdsRange,
  [`${CIDR}.containsCIDR(string): bool`]: (range: Cidr, text: string) => holdsRange(range, toCidr(text)),
  [`${CIDR}.ip(): ${IP}`]: ({ data }: Cidr) => ipOf(data),
  [`${CIDR}.prefixLength(): int`]: ({ data }: Cidr) => BigInt(data.prefix),
  [`${CIDR}.masked(): ${CIDR}`]: ({ data }: Cidr) => cidrOf(masked(data, data.prefix), data.prefix),
};
