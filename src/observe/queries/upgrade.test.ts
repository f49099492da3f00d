import { expect, it } from 'vitest';
import { SECOND } from '../../sim/env.ts';
import { parseQuery } from './expression.ts';
import { Facts } from './facts.ts';
import { note, power, started } from './trace.testing.ts';

const kubelet = (at: number, host: string, version: string) => [
  started(at, `${host}/kubelet`, '10.0.0.1'),
  note(at, { type: 'version', program: 'kubelet', version }, `${host}/kubelet`),
];
const pod = (at: number, id: string, node: string) =>
  note(at, { type: 'container', pod: `default/${id}`, uid: id, container: 'c', id, node, state: 'running' });
const visitors = (at: number, every: number) =>
  note(at, { type: 'visitors', visitors: [{ url: 'http://shop/', every }] });

const facts = new Facts();
for (const event of [
  ...['a', 'b', 'c'].flatMap((host) => [...kubelet(1, host, 'v1.35.0'), pod(1, `old-${host}`, host)]),
  ...kubelet(2, 'a', 'v1.36.3'),
  ...kubelet(2, 'b', 'v1.35.0'),
  ...kubelet(2, 'c', 'v1.36.3'),
  pod(3, 'new', 'a'),
  power(4, 'c', 'off'),
  visitors(10, 500),
  visitors(20, 1_000),
  visitors(30, 250),
])
  facts.see(event);

it.each([
  ['running kubelet', 0, ['a', 'b']],
  ['running kubelet v1.36', 0, ['a']],
  ['running kubelet 1.35.0', 0, ['b']],
  ['running kubelet v1.3', 0, []],
  ['undrained', 0, ['old-a']],
  ['undrained new', 0, []],
  ['lowest-visit-rate', 5, 0],
  ['lowest-visit-rate shop', 15, 1],
  ['lowest-visit-rate shop', 35, 4],
  ['lowest-visit-rate blog', 35, 0],
])('answers %s from second %i', (query, since, answer) => {
  expect(parseQuery(query)(facts, since * SECOND)).toEqual(answer);
});
