// Users saved a to c from the page of release e4066bff, and a script made d with that release. One more comes from the first release.
// Their hashes differ in later releases, but their stories must stay.
import { readFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { choicesFor } from '../../recording/choices.ts';
import { neededChoices } from '../../recording/needed-choices.ts';
import { Cluster, isReady, podsOf, readyNodes } from '../../cluster/cluster.ts';
import { NoticeFinder } from '../../observe/notices/finder.ts';
import { parseRecording } from '../../recording/recording.ts';
import { parseTopology } from '../../cluster/topology.ts';
import type { Recording } from '../../sim/session.ts';

const textOf = (file: string): string => readFileSync(`src/verification/recordings/${file}`, 'utf8');
const saved = (name: string): Recording => parseRecording(textOf(`${name}.json`));

async function replayed(recording: Recording) {
  const choices = await choicesFor(recording);
  const leaders = new Set<string>();
  const notices: string[] = [];
  const finder = new NoticeFinder(({ text }) => notices.push(text));
  const cluster = new Cluster({
    ...recording,
    topology: parseTopology(recording.topology),
    choices,
    onTrace: (events) => events.forEach((event) => finder.see(event)),
  });
  await cluster.runUntil(({ members }) => {
    for (const [name, { role, term }] of members) if (role === 'leader') leaders.add(`${term} ${name}`);
    return false;
  }, recording.until);
  const { view } = cluster;
  const printed = [...view.sessions.values()].map(({ text }) => text).join('');
  const pods = podsOf(view, 'default').filter(isReady);
  const places = pods.map(({ metadata, spec }) => `${metadata.name.slice(-5)} ${spec.nodeName}`).sort();
  return { cluster, view, printed, pods, places, notices, leaders: [...leaders] };
}

it('deletes the pod that the user named, and ends with its replacement', async () => {
  const { printed, places } = await replayed(saved('a-delete-pod-power-off'));
  expect(printed).toContain('pod "web-7957885594-bbm4t" deleted');
  expect(printed).toMatch(/worker-2 +NotReady/);
  expect(printed).toMatch(/jnzss +1\/1 +Running +1 /);
  expect(places).toEqual(['bzccg worker-3', 'jnzss worker-2', 'pkd5b worker-1']);
});

it('reads the same run from its link', () => {
  const text = inflateRawSync(Buffer.from(textOf('link.txt').trim().replace('#run=', ''), 'base64url')).toString();
  const { inputs, choices } = saved('a-delete-pod-power-off');
  expect(parseRecording(text)).toMatchObject({ inputs, choices });
});

it("applies the editor's manifest, and elects the killed leader again", async () => {
  const { pods, leaders, notices, printed } = await replayed(saved('b-editor-visitors-etcd-leader'));
  expect(pods).toHaveLength(6);
  expect(leaders).toEqual(['2 cp-3', '3 cp-3']);
  expect(notices).toContain('etcd has elected cp-3 as its leader again, in term 3.');
  expect(printed.match(/etcd-cp-\d(?= +\S+ +Running +1 )/g)).toEqual(['etcd-cp-3']);
});

it('adds a machine, and scales in the dashboard', async () => {
  const { view, pods } = await replayed(saved('c-dashboard-add-machine'));
  expect(readyNodes(view)).toContain('worker-4');
  expect(new Set(pods.map(({ spec }) => spec.nodeName)).size).toBe(4);
});

it('finds the replacements, addresses and ports of a run whose streams have shifted', async () => {
  const { printed } = await replayed(saved('d-replacements-services'));
  expect(printed.match(/pod "\S+" deleted/g)).toHaveLength(4);
  expect(printed).not.toContain('NotFound');
  expect(printed).toContain('It works!');
  expect(printed).toMatch(/service\/api +ClusterIP +10\.106\.232\.206.*80:30626/s);
});

it('deletes the pod of the first release, also after the run is saved again', async () => {
  const recording = saved('cb377fd3-delete-pod');
  const { cluster, printed, pods } = await replayed(recording);
  expect(printed).toContain('pod "web-7957885594-6fddq" deleted');
  expect(pods).toHaveLength(3);
  const again: Recording = { ...recording, format: 'kubarium/2', choices: cluster.kernel.choices.all() };
  const link = parseRecording(JSON.stringify({ ...again, choices: neededChoices(again) }));
  expect((await replayed(link)).cluster.hash()).toBe(cluster.hash());
});

it('gives no pod a name that the user has mistyped @sweep', async () => {
  const mistyped = parseRecording(textOf('a-delete-pod-power-off.json').replace('bbm4t', 'bbm4z'));
  expect(await choicesFor(mistyped)).toEqual({ streams: ['kubarium/1'] });
});

it('finds system pods whose templates have changed, and a container by its id', async () => {
  // The runtime's stream still gives the recorded id, so the test names another one.
  const text = textOf('e-system-pods-by-name.json').replace('9b9d43d926a44', '4fe01c77a2b35');
  const { printed, view } = await replayed(parseRecording(text));
  expect(printed.match(/pod "\S+" deleted/g)).toHaveLength(3);
  expect(printed).not.toContain('NotFound');
  expect([...view.containers.values()].filter(({ id }) => id.startsWith('4fe01c77a2b35'))).toMatchObject([
    { container: 'nginx', node: 'worker-1', state: 'exited' },
  ]);
});
