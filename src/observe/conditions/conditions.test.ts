import { describe, expect, it } from 'vitest';
import type { Objects } from '../store/stored.ts';
import { parseCondition } from './index.ts';

const ready = (status: string): object => ({ status: { conditions: [{ type: 'Ready', status }] } });
const values: Record<string, object | string> = {
  '/registry/minions/worker-1': ready('True'),
  '/registry/minions/worker-2': ready('Unknown'),
  '/registry/pods/default/a': { ...ready('True'), spec: { nodeName: 'worker-1' } },
  '/registry/pods/default/b': {
    ...ready('True'),
    spec: { nodeName: 'worker-2' },
    metadata: { deletionTimestamp: 'x' },
  },
  '/registry/pods/default/c': 'no JSON',
  '/registry/pods/other/d': { ...ready('True'), spec: { nodeName: 'worker-2' } },
};
const cluster: Objects = {
  objects: new Map(
    Object.entries(values).map(([key, value]) => [
      key,
      { key, value: typeof value === 'string' ? value : JSON.stringify(value) },
    ]),
  ),
};

describe('conditions', () => {
  it.each([
    ['ready-nodes 1', 'ready-nodes 2'],
    ['ready-pods 1', 'ready-pods 2'],
    [' pods  3 ', 'pods 4'],
    ['not-ready worker-2', 'not-ready worker-1'],
    ['evicted worker-2', 'evicted worker-1'],
  ])('%s holds, and %s does not', (yes, no) => {
    expect([parseCondition(yes)(cluster), parseCondition(no)(cluster)]).toEqual([true, false]);
  });

  it.each([
    ['', 'unknown condition ""; valid conditions: evicted NODE'],
    ['ready-pods', 'usage: ready-pods COUNT'],
    ['ready-pods six', 'usage: ready-pods COUNT'],
    ['not-ready a b', 'usage: not-ready NODE'],
  ])('"%s" gets a message', (text, message) => expect(() => parseCondition(text)).toThrow(message));
});
