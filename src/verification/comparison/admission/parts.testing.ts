// Steps and objects that the admission scenarios share.
import type { Random } from '../../../sim/env.ts';
import { pick, type Step } from '../steps.testing.ts';

export const times = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index));

/** Returns the value once in `odds` calls. JSON leaves out a field that is undefined. */
export const oneIn = <T>(random: Random, odds: number, value: T): T | undefined =>
  random.chance(1, odds) ? value : undefined;

export const someOf = <T>(random: Random, choices: readonly T[], odds = 2): T[] =>
  choices.filter(() => random.chance(1, odds));

export const pathIn = (namespace: string, rest: string): string => `/api/v1/namespaces/${namespace}/${rest}`;

export const store = (path: string, body: unknown, method = 'POST'): Step => ({ setup: true, method, path, body });

export const dryRun = (method: string, path: string, body: unknown, fields?: readonly string[]): Step => ({
  method,
  path: `${path}?dryRun=All`,
  body,
  ...(fields && { fields }),
});

/** Merges lists of containers by name. */
export const dryRunPatch = (path: string, body: unknown, fields?: readonly string[]): Step => ({
  ...dryRun('PATCH', path, body, fields),
  headers: { 'content-type': 'application/strategic-merge-patch+json' },
});

export const newNamespace = (name: string): Step[] => [
  store('/api/v1/namespaces', { metadata: { name } }),
  store(pathIn(name, 'serviceaccounts'), { metadata: { name: 'default' } }),
];

export const container = (name: string, fields: object = {}): object => ({ name, image: 'nginx:1.27', ...fields });

export const pod = (name: string, spec: object, metadata: object = {}): object => ({
  metadata: { name, ...metadata },
  spec: { containers: [container('web')], ...spec },
});

/** One or two containers, and sometimes an init container and a sidecar in either order. */
export function containers(random: Random, fieldsOf: (isInit: boolean) => object): object {
  const init = [
    container('setup', fieldsOf(true)),
    container('proxy', { restartPolicy: 'Always', ...fieldsOf(false) }),
  ];
  return {
    containers: ['web', 'cache'].slice(0, pick(random, [1, 1, 2])).map((name) => container(name, fieldsOf(false))),
    initContainers: someOf(random, random.chance(1, 2) ? init : init.toReversed(), 4),
  };
}
