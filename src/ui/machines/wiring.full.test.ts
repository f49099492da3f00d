import { expect, test, vi } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';
import { machinesOf } from '../../cluster/machines.ts';
import { parseTopology } from '../../cluster/topology.ts';
import type { JsonObject } from '../../lib/json.ts';
import { parseObject } from '../../observe/store/stored.ts';
import { SECOND } from '../../sim/env.ts';
import { trailOf } from '../follow/trail.ts';
import { worldAt } from '../stores/journal.ts';
import { createModel, foldEvent } from '../stores/trace-store.ts';
import { createMapViewer } from './map-view.ts';
import { usedLinks } from './used-links.ts';

async function boot(topology: JsonObject) {
  const { hosts } = machinesOf(parseTopology(topology));
  const model = createModel();
  const cluster = new Cluster({ topology, onTrace: (events) => events.forEach((event) => foldEvent(model, event)) });
  const viewer = createMapViewer();
  await cluster.boot();
  const wires = (world = model.world) =>
    [...viewer(world, hosts).view].flatMap(([host, { parts }]) =>
      Object.entries(parts).flatMap(([program, { connection }]) =>
        connection ? `${host}/${program} → ${connection.server}: ${connection.state}` : [],
      ),
    );
  const links = () =>
    usedLinks(hosts, viewer(model.world, hosts).view).flatMap(({ a, b, state }) => (state ? `${a}|${b}` : []));
  const trail = () =>
    trailOf(model, model.world.now).map(({ number, program = 'kubectl', did }) => `${number} ${program} ${did}`);
  return { cluster, model, wires, links, trail };
}

const notUp = (wires: string[]) => wires.filter((wire) => !wire.endsWith(': up'));

test('wires follow the real connections, and break with their server, their certificate or their network', async () => {
  const { cluster, model, wires, links } = await boot({ controlPlanes: 1, workers: 1, cloud: true, door: true });
  const healthy = [
    'cp-1/kube-apiserver → cp-1: up',
    'cp-1/kube-controller-manager → cp-1: up',
    'cp-1/kube-scheduler → cp-1: up',
    'cp-1/cloud-controller-manager → balancer: up',
    'cp-1/kubelet → cp-1: up',
    'worker-1/kubelet → balancer: up',
  ];
  for (let second = 0; second < 100; second++) {
    await cluster.runFor(SECOND);
    expect(wires()).toEqual(healthy);
  }
  expect(links()).toContain('laptop|balancer');
  expect(links()).not.toContain('door|balancer');
  const before = model.world.now;

  await cluster.runFor(SECOND);
  cluster.fault('partition worker-1');
  cluster.fault('pause cp-1/etcd');
  await cluster.runFor(SECOND);
  expect(notUp(wires())).toEqual(['cp-1/kube-apiserver → cp-1: broken', 'worker-1/kubelet → balancer: broken']);
  expect(wires(worldAt(model.journal, before))).toEqual(healthy);
  cluster.fault('heal all');

  await cluster.type('ssh cp-1 sudo sed -i s/6443/6444/ /etc/kubernetes/kubelet.conf');
  await cluster.type('ssh cp-1 sudo systemctl restart kubelet');
  await cluster.runFor(5 * SECOND);
  expect(notUp(wires())).toEqual(['cp-1/kubelet → cp-1: broken']);

  await cluster.type(
    'ssh cp-1 sudo sed -i s,pki/etcd/ca.crt,pki/ca.crt, /etc/kubernetes/manifests/kube-apiserver.yaml',
  );
  await cluster.runFor(45 * SECOND);
  expect(wires()[0]).toMatch(/^cp-1\/kube-apiserver → cp-1: (broken|idle)/);
});

test('with external etcd, a wire moves to the member that takes over', async () => {
  const { cluster, wires, links } = await boot({ controlPlanes: 1, workers: 0, etcd: 'external' });
  const toEtcd = () => links().filter((link) => /^etcd.*cp-1$/.test(link));
  expect(toEtcd()).toEqual(['etcd-1|cp-1']);
  cluster.fault('power-off etcd-1');
  await cluster.runFor(60 * SECOND);
  expect(toEtcd()).toEqual([expect.stringMatching(/^etcd-[23]/)]);
  expect(notUp(wires())).toEqual([]);
});

test('bare machines have no wires, and a worker that joins without the load balancer is wired directly', async () => {
  const { cluster, wires, links } = await boot({ controlPlanes: 1, workers: 1, bare: true });
  expect(wires()).toEqual([]);
  await cluster.type('ssh cp-1 sudo kubeadm init');
  await cluster.type('ssh worker-1 sudo $(ssh cp-1 sudo kubeadm token create --print-join-command)');
  await cluster.runFor(5 * SECOND);
  expect(notUp(wires())).toEqual([]);
  expect(links()).toContain('cp-1|worker-1');
  expect(links()).not.toContain('balancer|worker-1');
});

test('a command’s trail has one stop for each component, holds still during a rollout, and then goes away', async () => {
  const { cluster, model, trail } = await boot({ controlPlanes: 1, workers: 2, controlPlaneNodes: false });
  await cluster.type('kubectl create deployment web --image=nginx --replicas=12');
  await cluster.runFor(3 * SECOND);
  expect(trail()).toEqual([
    '1 kubectl sent the request',
    '2 kube-apiserver checked the change',
    '3 etcd stored the change',
    '4 kube-controller-manager created 12 Pods',
    '5 kube-scheduler placed 12 Pods',
    '6 kubelet starts Pods',
    '6 kubelet starts Pods',
  ]);
  const kubelets = trailOf(model, model.world.now).slice(5);
  expect(kubelets.map(({ host }) => host).sort()).toEqual(['worker-1', 'worker-2']);
  await cluster.runFor(12 * SECOND);
  expect(trail()).toEqual([]);

  await cluster.type('kubectl set image deployment/web nginx=nginx:1.27');
  await cluster.runFor(SECOND);
  const seen = new Set<string>();
  for (let second = 0; second < 6; second++) {
    await cluster.runFor(SECOND);
    expect(trail()).toHaveLength(7);
    seen.add(
      trail()
        .join()
        .replace(/\d+ Pods/g, 'Pods'),
    );
  }
  expect(seen.size).toBe(1);

  await cluster.type('kubectl create deployment web --image=nginx');
  expect(trail()).toEqual(['1 kubectl sent the request', '2 kube-apiserver rejected it (409)']);
  await cluster.type('ls');
  expect(trail()).toEqual([]);
});

test('deriving a trail does not parse every Pod that the command created', async () => {
  const { cluster, trail } = await boot({ controlPlanes: 1, workers: 0, controlPlaneNodes: false });
  await cluster.type('kubectl create deployment web --image=nginx --replicas=20');
  await cluster.runFor(3 * SECOND);
  // Push the Pods out of the parser's cache, as a large rollout does.
  for (const letter of 'ab') parseObject(JSON.stringify(letter.repeat(1_000_000)), '');
  const parse = vi.spyOn(JSON, 'parse');
  const stops = trail();
  const parsedPods = parse.mock.calls.filter(([text]) => text.includes('"kind":"Pod"')).length;
  parse.mockRestore();
  expect(stops).toContain('4 kube-controller-manager created 20 Pods');
  expect(parsedPods).toBeLessThan(3);
});
