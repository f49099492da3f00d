/** Reads addresses and ranges as Go's netutils does, but rejects leading zeros. */

export function isIPv4(text: string): boolean {
  const parts = text.split('.');
  return parts.length === 4 && parts.every((part) => /^(0|[1-9]\d{0,2})$/.test(part) && Number(part) <= 255);
}

export function isIPv6(text: string): boolean {
  const halves = text.split('::');
  if (halves.length > 2) return false;
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')));
  const last = groups.at(-1) ?? '';
  const embedded = last.includes('.');
  if (embedded && !isIPv4(last)) return false;
  const plain = embedded ? groups.slice(0, -1) : groups;
  if (!plain.every((group) => /^[0-9a-fA-F]{1,4}$/.test(group))) return false;
  const count = plain.length + (embedded ? 2 : 0);
  return halves.length === 2 ? count <= 7 : count === 8;
}

export function isIP(text: string): boolean {
  return isIPv4(text) || isIPv6(text);
}

export function isCidr(text: string): boolean {
  const [address = '', prefix = '', rest] = text.split('/');
  if (rest !== undefined || !/^(0|[1-9]\d{0,2})$/.test(prefix)) return false;
  return (isIPv4(address) && Number(prefix) <= 32) || (isIPv6(address) && Number(prefix) <= 128);
}

/** Warns about a range whose address is not its first one. Models GetWarningsForCIDR. */
export function rangeWarnings(path: string, text: string): string[] {
  const [address = '', prefix = ''] = text.split('/');
  if (!isCidr(text) || !isIPv4(address)) return [];
  const number = address.split('.').reduce((sum, part) => (sum << 8) | Number(part), 0);
  const first = prefix === '0' ? 0 : number & (-1 << (32 - Number(prefix)));
  if (number === first) return [];
  const range = `${[24, 16, 8, 0].map((shift) => (first >>> shift) & 255).join('.')}/${prefix}`;
  return [`${path}: CIDR value "${text}" is ambiguous in this context (should be "${range}" or "${address}/32"?)`];
}

/** The bits of a valid IPv4 or IPv6 address. */
export function addressValue(address: string): bigint {
  if (isIPv4(address)) return address.split('.').reduce((sum, part) => (sum << 8n) | BigInt(part), 0n);
  const digitsOf = (group: string): string =>
    group.includes('.') ? addressValue(group).toString(16).padStart(8, '0') : group.padStart(4, '0');
  const [head = '', tail = ''] = address
    .split('::')
    .map((half) => (half === '' ? '' : half.split(':').map(digitsOf).join('')));
  return BigInt(`0x${head}${tail.padStart(32 - head.length, '0')}`);
}

/** The canonical form of RFC 5952, in which `::` stands for the first of the longest runs of zeros. */
export function formatIpv6(value: bigint): string {
  const groups = Array.from({ length: 8 }, (_, i) => BigInt.asUintN(16, value >> BigInt(112 - 16 * i)).toString(16));
  const text = groups.join(':');
  const [longest] = [...text.matchAll(/\b0(?::0)+\b/g)].toSorted((a, b) => b[0].length - a[0].length);
  if (longest === undefined) return text;
  return `${text.slice(0, Math.max(0, longest.index - 1))}::${text.slice(longest.index + longest[0].length + 1)}`;
}
