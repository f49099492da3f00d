// Users saved a to c from the page of release e4066bff, and a script made d with that release. One more comes from the first release.
// They have neither choices nor a story, so the tests say what their users saw. formats.full.test.ts replays b.
import { readFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { neededChoices } from '../../recording/needed-choices.ts';
import { isReady, podsOf, readyNodes } from '../../cluster/cluster.ts';
import { parseRecording } from '../../recording/recording.ts';
import { SECOND } from '../../sim/env.ts';
import type { Recording } from '../../sim/session.ts';
import { expectAcceptedDifferences, replayStored } from './replay.testing.ts';

const textOf = (file: string): string => readFileSync(`src/verification/recordings/${file}`, 'utf8');
const saved = (name: string): Recording => parseRecording(textOf(`${name}.json`));

async function replayed(recording: Recording, missingPods?: readonly string[]) {
  const replay = await replayStored(recording, missingPods);
  const { view } = replay.cluster;
  const failed = replay.story.commands.filter(({ status }) => status > 0 && status < 200).map(({ line }) => line);
  return { ...replay, view, failed, pods: podsOf(view, 'default').filter(isReady) };
}

/** A run on a small cluster that types a line every 10 seconds. */
function typed(lines: readonly string[], fields: object = {}): Recording {
  const inputs = lines.map((text, index) => ({
    at: (index + 1) * 10 * SECOND,
    kind: 'text',
    process: 'laptop/terminal',
    text: JSON.stringify({ session: 1, kind: 'line', text }),
  }));
  const until = (lines.length + 1) * 10 * SECOND;
  const topology = { controlPlanes: 1, workers: 2 };
  return parseRecording({ format: 'kubarium/1', seed: 1, epoch: 0, topology, inputs, until, hash: '', ...fields });
}

it('deletes the pod that the user named, and ends with its replacement @sweep', async () => {
  const { printed, pods } = await replayed(saved('a-delete-pod-power-off'));
  expect(printed).toContain('pod "web-7957885594-bbm4t" deleted');
  expect(printed).toMatch(/worker-2 +NotReady/);
  expect(printed).toMatch(/1\/1 +Running +1 .*worker-2/);
  expect(pods.map(({ spec }) => spec.nodeName).sort()).toEqual(['worker-1', 'worker-2', 'worker-3']);
  const renamed = ['bzccg', 'jnzss', 'pkd5b'].filter((suffix) => !printed.includes(suffix));
  expectAcceptedDifferences(
    'a-delete-pod-power-off.json',
    renamed.map((suffix) => `no Pod's name ends in ${suffix}`),
  );
});

it('reads the same run from its link', () => {
  const text = inflateRawSync(Buffer.from(textOf('link.txt').trim().replace('#run=', ''), 'base64url')).toString();
  const { inputs, choices } = saved('a-delete-pod-power-off');
  expect(parseRecording(text)).toMatchObject({ inputs, choices });
});

it('adds a machine, and scales in the dashboard @sweep', async () => {
  const { view, pods } = await replayed(saved('c-dashboard-add-machine'));
  expect(readyNodes(view)).toContain('worker-4');
  expect(new Set(pods.map(({ spec }) => spec.nodeName)).size).toBe(4);
});

it('finds the replacements, addresses and ports that a run names @sweep', async () => {
  const { printed, failed } = await replayed(saved('d-replacements-services'));
  expect(printed.match(/pod "\S+" deleted/g)).toHaveLength(4);
  expect(failed).toEqual([]);
  expect(printed).toContain('It works!');
  expect(printed).toMatch(/service\/api +ClusterIP +10\.106\.232\.206.*80:30626/s);
});

it('deletes the pod of the first release, also after the run is saved again @sweep', async () => {
  const recording = saved('cb377fd3-delete-pod');
  const { cluster, printed, pods } = await replayed(recording);
  expect(printed).toContain('pod "web-7957885594-6fddq" deleted');
  expect(pods).toHaveLength(3);
  const again: Recording = { ...recording, format: 'kubarium/2', choices: cluster.kernel.choices.all() };
  const link = parseRecording(JSON.stringify({ ...again, choices: neededChoices(again) }));
  expect((await replayed(link)).cluster.hash()).toBe(cluster.hash());
});

it('finds system pods whose templates have changed, and a container by its id @sweep', async () => {
  const { printed, view, failed } = await replayed(saved('e-system-pods-by-name'));
  expect(printed.match(/pod "\S+" deleted/g)).toHaveLength(3);
  expect(failed).toEqual([]);
  expect([...view.containers.values()].filter(({ id }) => id.startsWith('9b9d43d926a44'))).toMatchObject([
    { container: 'nginx', node: 'worker-1', state: 'exited' },
  ]);
});

const WEB = 'web-7957885594';
const createWeb = (replicas: number): string => `kubectl create deployment web --image=nginx --replicas=${replicas}`;

it('gives a name to a pod that outlives its last mention, and none to a typo', async () => {
  const lines = [
    createWeb(4),
    `kubectl get pod ${WEB}-bbbbb ${WEB}-ccccc ${WEB}-ddddd`,
    'kubectl scale deployment web --replicas=1',
    `kubectl get pod ${WEB}-bbbbz`,
    `kubectl get pod ${WEB}-bbbbb`,
  ];
  expect((await replayed(typed(lines), [`${WEB}-bbbbz`])).failed).toEqual([lines[3]]);
});

it.each(['worker-1', 'worker-2'])(
  'finds a container on %s, wherever the scheduler would put its pod @sweep',
  async (worker) => {
    const crictl = `ssh ${worker} crictl`;
    const lines = [createWeb(1), `${crictl} ps --name nginx`, `${crictl} stop 4fe01; ${crictl} inspect 4fe01c77a2b35`];
    expect((await replayed(typed(lines))).failed).toEqual([]);
  },
);

it('finds a pod and a volume of a run that an earlier release has saved again @sweep', async () => {
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const manifest = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec: claim };
  const mount = {
    spec: { template: { spec: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] } } },
  };
  const lines = [
    `${createWeb(1)}; echo '${JSON.stringify(manifest)}' | kubectl apply -f -`,
    `kubectl get pod ${WEB}-ddddd; kubectl patch deployment web -p '${JSON.stringify(mount)}'`,
    'kubectl get pv pvc-01234567-89ab-4def-8123-456789abcdef',
  ];
  // Those releases also recorded the names of requests that failed.
  const choices = { streams: ['kubarium/1'], [`name pods/default/${WEB}-`]: ['bbbbb', 'ccccc', 'ddddd'] };
  expect((await replayed(typed(lines, { format: 'kubarium/2', choices }))).failed).toEqual([]);
});
