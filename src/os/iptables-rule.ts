import type { PacketState, Rule, RuleMatch, RuleTarget } from '../sim/env.ts';

/** A rule that cannot be read, with the text that iptables prints. */
export class RuleError extends Error {}

const WITHOUT_VALUE = new Set(['--random-fully', '--set', '--rcheck', '--reap', '--rsource']);

type Writable<T> = { -readonly [K in keyof T]: T[K] };

/** Reads the arguments after `-A CHAIN`. */
export function parseRule(words: readonly string[]): Rule {
  const match: Writable<RuleMatch> = {};
  const options = new Map<string, string>();
  let jump: string | undefined;
  let comment: string | undefined;
  let not = false;
  for (let i = 0; i < words.length; i++) {
    const word = words[i] ?? '';
    if (word === '!') {
      not = true;
      continue;
    }
    if (WITHOUT_VALUE.has(word)) {
      if (word === '--set') match.recent = { name: '', ...match.recent, set: true };
      continue;
    }
    const value = words[++i];
    if (value === undefined) throw new RuleError(`option "${word}" requires an argument`);
    switch (word) {
      case '-m':
      case '--match':
        break;
      case '-s':
      case '--source':
        match.source = addressText(value, not);
        break;
      case '-d':
      case '--destination':
        match.destination = addressText(value, not);
        break;
      case '-p':
      case '--protocol':
        if (value === 'tcp' || value === 'udp' || value === 'sctp') match.protocol = value;
        else if (value !== 'all') throw new RuleError(`unknown protocol "${value}" specified`);
        break;
      case '--dport':
      case '--destination-port': {
        const [first, last] = value.split(':');
        match.destinationPort = Number(first);
        if (last !== undefined) match.destinationPortEnd = Number(last);
        break;
      }
      case '--dst-type':
        match.destinationLocal = !not;
        break;
      case '--ctstate':
      case '--state':
        match[not ? 'notState' : 'state'] = value.split(',') as PacketState[];
        break;
      case '--src-type':
        match.sourceLocal = !not;
        break;
      case '--nfacct-name':
        match.counter = value;
        break;
      case '--mark': {
        const [marked = 0, mask = 0xffff_ffff] = value.split('/').map(Number);
        match.mark = { value: marked, mask, ...(not ? { not } : {}) };
        break;
      }
      case '--probability':
        match.probability = Math.round(Number(value) * 0x8000_0000);
        break;
      case '--name':
        match.recent = { ...match.recent, name: value };
        break;
      case '--seconds':
        match.recent = { name: '', ...match.recent, seconds: Number(value) };
        break;
      case '--comment':
        comment = value;
        break;
      case '-j':
      case '--jump':
        jump = value;
        break;
      case '--mode':
      case '--mask':
        break;
      case '--to-destination':
      case '--reject-with':
      case '--set-xmark':
        options.set(word, value);
        break;
      default:
        throw new RuleError(`unknown option "${word}"`);
    }
    not = false;
  }
  const target = targetOf(jump, options);
  return {
    ...(Object.keys(match).length === 0 ? {} : { match }),
    ...(comment === undefined ? {} : { comment }),
    target,
  };
}

function addressText(value: string, not: boolean): string {
  return `${not ? '!' : ''}${value.includes('/') ? value : `${value}/32`}`;
}

function targetOf(jump: string | undefined, options: ReadonlyMap<string, string>): RuleTarget {
  switch (jump) {
    case undefined:
      return { kind: 'none' };
    case 'MARK': {
      const [value = 0, mask = 0] = (options.get('--set-xmark') ?? '').split('/').map(Number);
      return mask === 0 ? { kind: 'mark', xor: value } : { kind: 'mark', or: value };
    }
    case 'ACCEPT':
      return { kind: 'accept' };
    case 'DROP':
      return { kind: 'drop' };
    case 'RETURN':
      return { kind: 'return' };
    case 'MASQUERADE':
      return { kind: 'masquerade' };
    case 'REJECT':
      return { kind: 'reject', with: options.get('--reject-with') ?? 'icmp-port-unreachable' };
    case 'DNAT':
      return { kind: 'dnat', to: options.get('--to-destination') ?? '' };
    default:
      return { kind: 'jump', chain: jump };
  }
}
