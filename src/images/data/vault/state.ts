// The data of a Vault and its access rules.
import { Glob } from '../../../lib/glob.ts';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

type Values = Readonly<Record<string, unknown>>;

export interface Mount {
  readonly type: string;
  readonly options?: Readonly<Record<string, string>> | null;
}

interface Token {
  readonly accessor: string;
  readonly policies: readonly string[];
  /** Seconds. 0: for ever. */
  readonly ttl: number;
}

/** One version of a secret. */
export interface Version {
  readonly data: Values | null;
  readonly created: string;
  readonly deleted: string;
}

/** All members of a cluster have the same state. */
export interface State {
  /** Number of changes so far. */
  index: number;
  readonly shares: number;
  readonly threshold: number;
  /** Hashes of the key shares. */
  readonly keys: readonly string[];
  readonly cluster: { readonly name: string; readonly id: string };
  readonly mounts: Record<string, Mount>;
  readonly auth: Record<string, Mount>;
  readonly policies: Record<string, string>;
  readonly tokens: Record<string, Token>;
  /** Secrets with versions, by their whole path. */
  readonly versions: Record<string, Version[]>;
  /** Everything else that was written, such as the configuration of an authentication method. */
  readonly values: Record<string, Values>;
  /** Node id and address of each member. */
  readonly members: Record<string, string>;
}

export const hashOf = (text: string): string => bytesToHex(sha256(utf8ToBytes(text)));

export type Capability = 'create' | 'delete' | 'list' | 'read' | 'update';

/** `path "secret/data/*" { capabilities = ["read"] }` */
const RULE = /path\s+"([^"]+)"\s*\{[^}]*?capabilities\s*=\s*\[([^\]]*)\]/g;

function matches(pattern: string, path: string): boolean {
  const glob = pattern
    .replace(/[?[\\]|\*(?!$)/g, '\\$&')
    .replace(/\*$/, '**')
    .replace(/(^|\/)\+(?=\/|$)/g, '$1?*');
  return new Glob(glob, 'paths').test(path);
}

export function isAllowed(state: State, token: string, path: string, capability: Capability): boolean {
  const policies = state.tokens[token]?.policies ?? [];
  if (policies.includes('root')) return true;
  return policies.some((name) =>
    [...(state.policies[name] ?? '').matchAll(RULE)].some(
      ([, pattern = '', granted = '']) => matches(pattern, path) && granted.includes(`"${capability}"`),
    ),
  );
}

export function mountOf(mounts: Readonly<Record<string, Mount>>, path: string): string | undefined {
  return Object.keys(mounts)
    .filter((mount) => `${path}/`.startsWith(mount))
    .sort((a, b) => b.length - a.length)[0];
}
