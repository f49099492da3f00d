import { expect, it } from 'vitest';
import type { Apps } from './apps.ts';
import type { AppPod, Card, Row } from './model.ts';
import { narrowName } from './columns.ts';
import { groupByNamespace } from './namespace-groups.ts';

function row(id: string, shapes: readonly AppPod['shape'][] = ['running'], more: Partial<Row> = {}): Row {
  const [namespace, name] = id.split('/');
  const lines = [{ pods: shapes.map((shape) => ({ shape })) }];
  return { id, namespace, name, wanted: shapes.length, notes: [], lines, ...more } as unknown as Row;
}

const healthy = (namespace: string, count: number): Row[] =>
  Array.from({ length: count }, (_, i) => row(`${namespace}/app-${i}`));

function service(id: string, more: Partial<Card> = {}): Card {
  const key = `/registry/services/specs/${id}`;
  return { id: key, key, kind: 'service', title: id.split('/')[1], row: key, lines: [], ...more } as unknown as Card;
}

const group = (rows: Row[], cards: Card[] = [], chosen: [string, boolean][] = []) =>
  groupByNamespace({ rows, cards } as unknown as Apps, new Map(chosen));

it('gives no headings to one namespace or to a few workloads', () => {
  expect(group(healthy('shop', 30)).groups).toEqual([]);
  expect(group([row('b/web'), row('a/db')], [service('a/lost')]).order).toEqual([
    'b/web',
    'a/db',
    '/registry/services/specs/a/lost',
  ]);
});

it('folds many workloads, except where visitors arrive or the user has unfolded them', () => {
  const rows = [...healthy('shop', 1), ...healthy('batch', 20), ...healthy('data', 1)];
  const cards = [service('shop/web', { kind: 'visitors', row: 'shop/app-0' }), service('batch/lost')];
  const grouped = group(rows, cards, [['data', false]]);
  expect(grouped.order).toEqual(['namespace batch', 'namespace data', 'data/app-0', 'namespace shop', 'shop/app-0']);
  expect(grouped.cards).toEqual(cards.slice(0, 1));
});

it('tells every kind of trouble in a folded namespace, the gravest first', () => {
  const rows = [
    ...healthy('batch', 20),
    row('shop/web', ['running', 'unknown']),
    row('shop/db', ['pending']),
    row('shop/cart', ['running'], { bad: true, state: 'rollout stuck' }),
    row('shop/mail', ['running'], { notes: [{ key: '', text: 'Secret mail is missing', bad: true }] }),
    row('shop/api', ['running', 'terminating'], { wanted: 1 }),
  ];
  const cards = [service('shop/pay', { lines: [{ text: 'no endpoints', bad: true }] })];
  expect(group(rows, cards).groups.map(({ isFolded, troubles }) => [isFolded, ...troubles])).toEqual([
    [true],
    [
      true,
      'db: 0 of 1 up',
      'web: 1 of 2 up',
      'cart: rollout stuck',
      'mail: Secret mail is missing',
      'pay: no endpoints',
    ],
  ]);
});

it.each([
  ['worker-12', 'w12'],
  ['ip-10-0-1-110.ec2.internal', '1-110'],
  ['gke-prod-pool-1a2b3c4d-x9zq', 'x9zq'],
  ['aks-pool-12345678-vmss00000a', '0000a'],
])('shortens %s to %s in a narrow column', (title, short) => expect(narrowName({ title })).toBe(short));

it.each([
  ['worker-12', 'w12'],
  ['ip-10-0-1-110', '1-\n110'],
  ['aks-pool-12345678-vmss00000a', '000\n0a'],
])('fits %s into the narrowest column', (title, short) => expect(narrowName({ title }, 2.6)).toBe(short));
