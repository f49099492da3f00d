import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { startingVersion } from '../course/kubernetes-version.ts';
import { parseLesson } from '../course/parse.ts';
import { runScript } from '../course/script.ts';
import { must } from '../lib/assert.ts';
import { partOfObject, partState, type PartName } from '../observe/selectors/installed-parts.ts';
import { objectOf } from '../observe/store/stored.ts';
import type { JsonObject } from '../sim/env.ts';
import { Builder, LESSON } from './hand-built.testing.ts';
import { removeCommands, removedParts, restoreCommands } from './removal.ts';

const COMPONENTS = [
  'kube-scheduler',
  'kube-controller-manager',
  'cloud-controller-manager',
  'kubelet',
  'kube-apiserver',
  'etcd',
] as const;

function readyMade(machines: JsonObject): Builder {
  const lesson = {
    ...LESSON,
    setup: [],
    steps: [],
    machines: { controlPlanes: 1, workers: 1, cloud: true, version: startingVersion(LESSON), ...machines },
  };
  const builder = new Builder(1, lesson);
  beforeAll(() => builder.run.prepare());
  return builder;
}

async function removeAndRestore(builder: Builder, part: PartName, isRunning: string, machine?: string): Promise<void> {
  const { world } = builder;
  await builder.until(isRunning);
  expect(removedParts(world)).toEqual([]);
  await builder.type(...removeCommands(world, part, machine));
  await builder.until(`not ${isRunning}`);
  expect(partState(world, part, machine)).toBe('removed');
  expect(removedParts(world)).toEqual([part]);
  await builder.type(...restoreCommands(world, part, machine));
  await builder.until(isRunning);
  expect(partState(world, part, machine)).toBe('installed');
}

describe('a cluster with static Pods', () => {
  const builder = readyMade({});

  it('knows the Pods of its add-ons', async () => {
    await builder.until('count pods -A -l k8s-app=kube-dns --ready = 2');
    expect(new Set([...builder.world.pods.values()].flatMap((pod) => partOfObject(objectOf(pod)) ?? []))).toEqual(
      new Set(['dns', 'kube-proxy', 'metrics-server', 'pod-network']),
    );
  });

  it.each([
    ['kube-proxy', 'kube-proxy'],
    ['pod-network', 'kindnet'],
    ['metrics-server', 'metrics-server'],
  ] as const)('removes %s and puts it back', (part, pod) =>
    removeAndRestore(builder, part, `containers kube-system/${pod}`),
  );

  it("keeps the user's edits", async () => {
    const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
    await builder.type(
      'kubectl -n kube-system scale deployment coredns --replicas=3',
      `ssh cp-1 "echo '# mine' >> ${manifest}"`,
    );
    await removeAndRestore(builder, 'dns', 'containers kube-system/coredns');
    await removeAndRestore(builder, 'kube-scheduler', 'running kube-scheduler');
    await builder.until('count containers kube-system/coredns = 3');
    await builder.type(`ssh cp-1 grep mine ${manifest}`);
  });

  it.each(COMPONENTS)('removes %s and puts it back', (part) => removeAndRestore(builder, part, `running ${part}`));
});

describe('a cluster with external etcd and systemd services', () => {
  const builder = readyMade({ etcd: 'external', controlPlaneNodes: false });

  it('removes one member and leaves the others', async () => {
    await removeAndRestore(builder, 'etcd', 'running etcd has etcd-2', 'etcd-2');
    expect(builder.run.judge.ask('ended etcd', 0)).toEqual(['etcd-2']);
  });

  it.each(COMPONENTS)('removes %s and puts it back', (part) => removeAndRestore(builder, part, `running ${part}`));

  it('does not mistake a crash or a power cut for a removal', async () => {
    await builder.type('fault kill worker-1/kubelet', 'fault power-off etcd-1');
    expect(removedParts(builder.world)).toEqual([]);
    expect(partState(builder.world, 'etcd', 'etcd-1')).toBe('installed');
    expect(removeCommands(builder.world, 'etcd').join()).not.toContain('etcd-1');
    expect(removeCommands(builder.world, 'pod-network')).toEqual([]);
  });
});

it('removes flannel and puts it back', async () => {
  const text = readFileSync(`${import.meta.dirname}/../lessons/90-no-pod-network.md`, 'utf8');
  const lesson = must(parseLesson(text).lesson);
  const builder = new Builder(1, lesson);
  await builder.run.prepare();
  await runScript(must(lesson.steps[0]).solution, builder.run.judge, builder.run);
  await removeAndRestore(builder, 'pod-network', 'pods -n kube-flannel --ready');
});
