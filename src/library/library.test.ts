import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { mixedList } from '../cluster/snapshot/mixed-list.testing.ts';
import { HttpsClient } from '../gateway/https-client.testing.ts';
import { createCluster, replay, type Cluster } from './index.ts';
import { readSnapshotOption } from './read-snapshot.ts';

const SMALL = { controlPlanes: 1, workers: 1 };
const POD = 'apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: web, image: nginx}]}\n';

async function startPod(cluster: Cluster): Promise<readonly unknown[]> {
  await cluster.writeFile('pod.yaml', POD);
  expect(await cluster.type('kubectl apply -f pod.yaml')).toBe('pod/web created\n');
  return [await cluster.runUntil('ready-pods 1'), await cluster.type('kubectl get pods -A -o wide')];
}

describe('createCluster', () => {
  let cluster: Cluster;
  beforeAll(async () => void (cluster = await createCluster(SMALL)));
  afterAll(() => cluster.stop());

  it('gives the same results for the same seed and calls', async () => {
    const other = await createCluster(SMALL);
    expect(await startPod(cluster)).toEqual(await startPod(other));
    await other.stop();
  });

  it('reports the progress of a boot, and cancels it', async () => {
    const controller = new AbortController();
    const reports: string[] = [];
    const booting = createCluster({
      ...SMALL,
      signal: controller.signal,
      onProgress({ readyNodes, nodes }) {
        reports.push(`${readyNodes}/${nodes}`);
        if (readyNodes === nodes) controller.abort(new Error('enough'));
      },
    });
    await expect(booting).rejects.toThrow('enough');
    expect([reports[0], reports.at(-1)]).toEqual(['0/2', '2/2']);
  });

  it('runs calls in their order, and lets the given time pass', async () => {
    const [before, , after] = await Promise.all([
      cluster.type('date +%s'),
      cluster.runFor('3s'),
      cluster.type('date +%s'),
    ]);
    expect(Math.abs(Number(after) - Number(before) - 3.5)).toBe(0.5);
  });

  it('names the cause of a failed call, and stays usable', async () => {
    await expect(cluster.fault('power-off worker-9')).rejects.toThrow('worker-9');
    await expect(cluster.runFor('soon')).rejects.toThrow('invalid duration "soon"');
    await expect(cluster.runFor(-1)).rejects.toThrow('cannot be negative: got -1');
    await expect(cluster.runUntil('happy')).rejects.toThrow('unknown condition "happy"');
    await expect(cluster.runUntil('pods 7', { timeout: '1s' })).rejects.toThrow('"pods 7" was not met within 1s');
    await expect(cluster.runUntil(() => false, { timeout: 1500 })).rejects.toThrow('was not met within 1500ms');
    await expect(cluster.type('sleep 60', { timeout: '1s' })).rejects.toThrow('"sleep 60" did not finish within 1s');
    await expect(createCluster({ controlPlanes: 2 })).rejects.toThrow('controlPlanes must be one of 1, 3, 5, 7');
    await expect(createCluster({ seed: 0.5 })).rejects.toThrow('seed must be a whole number');
    await expect(createCluster({ ...SMALL, ...{ machines: 2 } })).rejects.toThrow('unknown option machines');
    expect(await cluster.type('echo ok')).toBe('ok\n');
  });

  it('saves a run, whose replay compares the hash in this build and the story in another one', async () => {
    const short = await createCluster({ version: '1.35', controlPlanes: 1, workers: 0 });
    expect(await short.type('kubectl get nodes')).toContain('v1.35.0');
    expect(await cluster.type('kubectl get nodes')).toContain('v1.36.3');
    await short.type('kubectl delete pod x');
    await short.fault('latency 1s deploy/coredns -n kube-system for 2s');
    await short.fault('resize latency 2s');
    await short.fault('monkey deploy/coredns -n kube-system every 5s only loss');
    await short.runFor('2s');
    await expect(short.fault('heal 1')).rejects.toThrow(/no active fault "1"; active: 2 \(monkey .*, 2\.1 \(loss /);
    const saved = await short.save();
    await short.stop();
    expect(await replay(saved)).toMatchObject({ same: true, verdict: 'exact' });
    const other = saved.replace(/"build":"\w+"/, '"build":"ffffffff"').replace('"status":1', '"status":0');
    expect(await replay(other)).toMatchObject({
      same: false,
      message: expect.stringMatching(
        /At 0:\d\d, `kubectl delete pod x` exited with code 1 instead of the recorded 0\.$/,
      ),
    });
    await expect(replay('{}')).rejects.toThrow('not a recording');
  });

  it('answers real clients between calls and during them, until it stops', async () => {
    const kubeconfig = await cluster.serve();
    expect(await cluster.serve()).toEqual(kubeconfig);
    expect(readFileSync(kubeconfig.path, 'utf8')).toBe(kubeconfig.text);
    const client = new HttpsClient(kubeconfig.text);
    expect((await client.json('/api/v1/nodes')).items).toHaveLength(2);
    await Promise.all([
      cluster.runUntil('pods 0'),
      client.json('/api/v1/namespaces/default/pods/web', { method: 'DELETE' }),
    ]);
    await cluster.fault('power-off worker-1');
    const isDown = async () => (await cluster.type('kubectl get node worker-1')).includes('NotReady');
    expect(await cluster.runUntil(isDown)).toBeGreaterThan(30_000);
    const unfinished = expect(cluster.runFor('1000h')).rejects.toThrow('the cluster was stopped');
    await client.json('/version');
    await cluster.stop();
    await unfinished;
    expect(existsSync(kubeconfig.path)).toBe(false);
    await expect(client.json('/version')).rejects.toThrow();
  });
});

describe('createCluster with empty', () => {
  it('rejects options that describe a cluster', async () => {
    await expect(createCluster({ empty: true, workers: 0 })).rejects.toThrow('empty cannot be combined with workers');
  });

  it('serves whichever cluster a tool has created, and saves a run that replays exactly', async () => {
    const cluster = await createCluster({ empty: true });
    const client = new HttpsClient((await cluster.serve()).text);
    const nodes = async (): Promise<unknown> => (await client.json('/api/v1/nodes')).items;
    expect(await cluster.type('kubectl get nodes')).toContain('localhost:8080 was refused');
    await cluster.type('minikube start');
    await startPod(cluster);
    expect(await nodes()).toMatchObject([{ metadata: { name: 'minikube' } }]);
    await cluster.type('minikube delete');
    await cluster.runUntil('pods 0');
    await cluster.type('k3d cluster create two');
    await startPod(cluster);
    expect(await nodes()).toMatchObject([{ metadata: { name: 'k3d-two-server-0' } }]);
    const saved = await cluster.save();
    await cluster.stop();
    expect(await replay(saved)).toMatchObject({ same: true, verdict: 'exact' });
  });
});

describe('createCluster with a snapshot', () => {
  it('opens a parsed List, and saves a run that older releases refuse', async () => {
    const cluster = await createCluster({ snapshot: mixedList() });
    expect(await cluster.type('kubectl get pod db-0 -n shop -o jsonpath={.spec.nodeName}')).toBe('a1.example.com');
    expect(JSON.parse(await cluster.save())).toMatchObject({ format: 'kubarium/3' });
    await cluster.stop();
  });

  it("reads a folder, PowerShell's file, its bytes and text alike", async () => {
    const folder = mkdtempSync(join(tmpdir(), 'kubarium-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const text = JSON.stringify(mixedList());
    const bytes = Buffer.from(`\ufeff${text}`, 'utf16le');
    writeFileSync(join(folder, 'cluster.json'), bytes);
    writeFileSync(join(folder, 'logs.txt'), '{');
    const expected = await readSnapshotOption(mixedList());
    for (const form of [folder, join(folder, 'cluster.json'), bytes, text])
      expect(await readSnapshotOption(form)).toEqual(expected);
  });

  it.each([
    [{ snapshot: 'absent.json' }, 'absent.json: there is no such file or folder'],
    [{ snapshot: {} }, "This isn't a snapshot"],
    [{ snapshot: 'absent.json', workers: 0 }, 'snapshot cannot be combined with workers'],
    [{ snapshot: 'absent.json', nodes: 'full' }, 'snapshot cannot be combined with nodes'],
  ] as const)('rejects %j', async (options, message) => {
    await expect(createCluster(options)).rejects.toThrow(message);
  });
});
