import { expect, it } from 'vitest';
import type { MessageLabel } from '../../sim/env.ts';
import type { Packet } from './command-chains.ts';
import { exchangeBehind } from './exchanges.ts';

const CLIENT = 'cp-1/controllers';
const POST: MessageLabel = { shape: 'request', method: 'POST', target: '/api/v1/namespaces/default/pods' };
const call = (name: string): MessageLabel => ({ shape: 'request', method: 'POST', target: `/etcdserverpb.KV/${name}` });

function packet(at: number, from: string, to: string, label: MessageLabel, number = at): Packet {
  const protocol = to.endsWith('etcd') ? 'etcd' : 'api';
  const connection = [from, to].sort().join();
  const head = { at, source: from, seq: at, cause: 'scale' };
  return {
    ...head,
    kind: 'packet',
    connection,
    packet: number,
    from,
    to,
    path: [],
    protocol,
    label,
    bytes: 1,
    arrives: at + 1,
  };
}

const timesOf = (packets: readonly Packet[], at: number): (number | undefined)[] => {
  const exchange = exchangeBehind(packets, { cause: 'scale', at });
  return [exchange?.sent.at, exchange?.toEtcd?.at];
};

it('tells apart concurrent requests with one cause by the API server that wrote', () => {
  const packets = [
    packet(0, CLIENT, 'cp-1/api', POST),
    packet(1, CLIENT, 'cp-2/api', POST),
    packet(3, 'cp-1/api', 'cp-1/etcd', call('Txn')),
    packet(4, 'cp-2/api', 'cp-2/etcd', call('Range')),
    packet(7, 'cp-2/api', 'cp-2/etcd', call('Txn')),
  ];
  expect(timesOf(packets, 5)).toEqual([0, 3]);
  expect(timesOf(packets, 9)).toEqual([1, 7]);
});

it('names the first transmission of a packet', () => {
  const txn = (at: number): Packet => packet(at, 'cp-1/api', 'cp-1/etcd', call('Txn'), 1);
  expect(timesOf([packet(0, CLIENT, 'cp-1/api', POST), txn(2), txn(6)], 9)).toEqual([0, 2]);
});

it.each([
  [504, [0, 2]],
  [409, [undefined, undefined]],
])('matches a write after a response with %i only if it may still have committed', (status, times) => {
  const packets = [
    packet(0, CLIENT, 'cp-1/api', POST),
    packet(2, 'cp-1/api', 'cp-1/etcd', call('Txn')),
    packet(5, 'cp-1/api', CLIENT, { shape: 'answer', status }),
  ];
  expect(timesOf(packets, 9)).toEqual(times);
});
