import { expect, test } from 'vitest';
import { EtcdPaths } from '../../../api/protocols/etcd.ts';
import { SECOND } from '../../../sim/env.ts';
import { TestCluster } from './test-cluster.ts';

const SNAPSHOTS = '/var/lib/etcd/member/snap/';

/** Key files of a member, as its disk holds them. */
function backends(cluster: TestCluster, name: string): Map<string, string> {
  const files = cluster.sim.world.hosts.get(name)?.disk.current ?? new Map<string, string>();
  return new Map([...files].filter(([path]) => path.startsWith(SNAPSHOTS) && path.endsWith('.db')));
}

test('each snapshot adds only new keys to the file, until a compaction', async () => {
  const cluster = new TestCluster({ args: { 'snapshot-count': 10, 'snapshot-catchup-entries': 5 } });
  const leader = await cluster.elect();
  const put = async (from: number, to: number): Promise<void> => {
    for (let count = from; count < to; count++) await cluster.put(leader, `k${count}`, `value ${count}`);
  };
  await put(0, 15);
  const [first = ['', '']] = backends(cluster, leader);
  await put(15, 40);
  const [later = ['', '']] = backends(cluster, leader);
  expect(later[0]).toBe(first[0]);
  expect(first[1]).not.toBe('');
  expect(later[1].length).toBeGreaterThan(first[1].length);
  expect(later[1].startsWith(first[1])).toBe(true);

  // The file may be longer than its snapshot, if the power failed in between.
  cluster.sim.world.hosts.get(leader)?.disk.current.set(later[0], `${later[1]}\n{"key":"not durable"`);
  cluster.sim.fault(`kill ${leader}/etcd`);
  await cluster.sim.runFor(5 * SECOND);
  expect(await cluster.get(leader, 'k3', true)).toBe('value 3');
  expect(await cluster.get(leader, 'k39', true)).toBe('value 39');

  await cluster.call(leader, EtcdPaths.compact, { revision: 30 });
  await put(40, 60);
  const after = backends(cluster, leader);
  expect(after.size).toBe(1);
  expect(after.has(later[0])).toBe(false);
});

test('the file holds plain values unescaped, so that it shares their memory, and restores all values', async () => {
  const cluster = new TestCluster({ args: { 'snapshot-count': 10, 'snapshot-catchup-entries': 5 } });
  const leader = await cluster.elect();
  const values = ['{"kind":"Pod"}', '', 'a\tb', 'a\nb', 'größe\\'];
  for (const [index, value] of values.entries()) await cluster.put(leader, `k${index}`, value);
  for (let count = 0; count < 15; count++) await cluster.put(leader, 'later', String(count));
  expect([...backends(cluster, leader).values()].join()).toContain('\t{"kind":"Pod"}\n');

  cluster.sim.fault(`kill ${leader}/etcd`);
  await cluster.sim.runFor(5 * SECOND);
  for (const [index, value] of values.entries()) expect(await cluster.get(leader, `k${index}`, true)).toBe(value);
});
