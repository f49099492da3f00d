import { expect, test } from 'vitest';
import { Cluster, DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import { RunObserver } from '../../observe/model/observer.ts';
import { SECOND } from '../../sim/env.ts';
import { explainWords } from '../questions/index.ts';

const MAX = 'net.netfilter.nf_conntrack_max';
const URL = 'http://10.0.0.21:30080/';

test('a full conntrack table drops new flows until its entries expire, and Why? names its limit', async () => {
  const observer = new RunObserver();
  const topology = { controlPlanes: 1, workers: 1 };
  const cluster = new Cluster({ seed: 7, topology, onTrace: (events) => events.forEach((one) => observer.see(one)) });
  const type = async (line: string): Promise<string> => (await cluster.type(line, 200 * SECOND)).trim();
  const ssh = (line: string): Promise<string> => type(`ssh worker-1 '${line}'`);
  await cluster.boot();
  await type(
    'kubectl run web --image=nginx:alpine -l app=web; kubectl create service nodeport web --tcp=80 --node-port=30080',
  );
  await type('kubectl wait --for=condition=Ready pod/web; sleep 2');
  expect(await ssh(`sysctl -n ${MAX}`)).toBe('131072');
  expect(await ssh(`sysctl -w ${MAX}=many`)).toBe(`sysctl: setting key "${MAX}": Invalid argument`);
  expect(await ssh('echo -1 > /proc/sys/net/nf_conntrack_max')).toContain('write error: Invalid argument');

  await ssh(`sysctl -w ${MAX}=200`);
  await type(`visit ${URL} every 20ms timeout 1s`);
  const counts =
    'sysctl -n net.netfilter.nf_conntrack_count; cat /proc/sys/net/netfilter/nf_conntrack_count; conntrack -C';
  const seen = await ssh(`sleep 8; ${counts}; dmesg; journalctl -k -n 1; curl -m 1 http://shop.example/`);
  expect(seen).toMatch(/^(20[01]\n){3}/);
  expect(seen).toMatch(/^\[ +\d+\.\d{6}\] nf_conntrack: nf_conntrack: table full, dropping packet$/m);
  expect(seen).toContain('worker-1 kernel: nf_conntrack');
  const { world, history } = observer;
  expect(history.losses.items.find(({ connection }) => connection.startsWith('udp '))?.why).toBe('conntrack');
  expect(explainWords({ world, history, epoch: DEFAULT_EPOCH }, 'visit')).toMatchObject({
    says: 'The conntrack table on worker-1 is full (nf_conntrack_max is 200), so the kernel drops new connections.',
    origin: { command: `ssh worker-1 'sysctl -w ${MAX}=200'` },
  });

  expect(await type(`visit stop all; sleep 120; visit ${URL}`)).toMatch(/^200 /);
  for (const line of ['fault power-off worker-1', 'fault power-on worker-1', 'sleep 10']) await type(line);
  expect(await ssh(`sysctl -n ${MAX}; dmesg 2>/dev/null`)).toBe('131072');
});
