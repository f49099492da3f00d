import { parseTime } from '../lib/time.ts';
import { decodeBase64 } from '../lib/base64.ts';
import type { Secret } from './types.gen.ts';

/** Micros since 1970, as in sim/env. */
type Micros = number;

/** The content of a Secret that contains a bootstrap token. Models k8s.io/cluster-bootstrap/util/secrets. */
export interface BootstrapToken {
  readonly id: string;
  readonly secret: string;
  readonly description: string;
  readonly expires: Micros | undefined;
  readonly usages: readonly string[];
  readonly groups: readonly string[];
}

export const BOOTSTRAP_TOKEN = 'bootstrap.kubernetes.io/token';
const USAGE = 'usage-bootstrap-';

export function bootstrapTokenIn({ data = {} }: Secret): BootstrapToken {
  const value = (name: string): string => new TextDecoder().decode(decodeBase64(data[name] ?? ''));
  return {
    id: value('token-id'),
    secret: value('token-secret'),
    description: value('description'),
    expires: parseTime(value('expiration')),
    usages: Object.keys(data)
      .filter((name) => name.startsWith(USAGE) && value(name) === 'true')
      .map((name) => name.slice(USAGE.length))
      .sort(),
    groups: value('auth-extra-groups')
      .split(',')
      .filter((group) => group !== ''),
  };
}
