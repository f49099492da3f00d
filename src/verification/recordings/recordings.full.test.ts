// Users saved these runs from the page of release e4066bff. Their hashes differ in later releases, but their stories must stay.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { isReady, podsOf, readyNodes } from '../../cluster/cluster.ts';
import { GodView } from '../../cluster/god-view.ts';
import { programs } from '../../cluster/programs.ts';
import { provision } from '../../cluster/provision.ts';
import { parseRecording } from '../../cluster/recording.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { createSession } from '../../sim/hub.ts';
import { createInThread } from '../../sim/placement/in-thread.ts';

async function replayed(name: string) {
  const { seed, topology, epoch, inputs, until } = parseRecording(
    readFileSync(`src/verification/recordings/${name}.json`, 'utf8'),
  );
  const machines = provision(parseTopology(topology), seed, epoch);
  const session = createSession({ seed, topology, epoch, inputs, machines, placement: createInThread(programs) });
  const view = new GodView();
  await session.observe((events) => view.fold(events));
  await session.runUntil(until);
  await session.stop();
  const printed = [...view.sessions.values()].map(({ text }) => text).join('');
  return { view, printed, pods: podsOf(view, 'default').filter(isReady) };
}

it('deletes the pod that the user named, and ends with its replacement', async () => {
  const { printed, pods } = await replayed('a-delete-pod-power-off');
  expect(printed).toContain('pod "web-7957885594-bbm4t" deleted');
  expect(pods.map(({ metadata }) => metadata.name?.slice(-5)).sort()).toEqual(['bzccg', 'jnzss', 'pkd5b']);
});

it("applies the editor's manifest, and elects a leader after the kill", async () => {
  const { view, pods } = await replayed('b-editor-visitors-etcd-leader');
  expect(pods).toHaveLength(6);
  expect(view.elections).toBeGreaterThan(1);
});

it('adds a machine, and scales in the dashboard', async () => {
  const { view, pods } = await replayed('c-dashboard-add-machine');
  expect(readyNodes(view)).toContain('worker-4');
  expect(new Set(pods.map(({ spec }) => spec.nodeName)).size).toBe(4);
});
