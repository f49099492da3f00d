import { beforeAll, describe, expect, it } from 'vitest';
import { MEBIBYTE } from '../lib/limits.ts';
import { SECOND } from '../sim/env.ts';
import type { GroupLoad } from '../sim/load-records.ts';
import { Cluster } from './cluster.ts';

const loads: (readonly [id: string, load: GroupLoad | null])[] = [];
const cluster = new Cluster({
  topology: { controlPlanes: 1, workers: 1 },
  onTrace(events) {
    for (const event of events) if (event.kind === 'load') loads.push(...Object.entries(event.groups));
  },
});
const type = (line: string): Promise<string> => cluster.type(line);
const inClient = (script: string): Promise<string> => type(`kubectl exec client -- sh -c '${script}'`);
const numberAfter = (label: string, text: string): number => Number.parseFloat(text.split(label)[1] ?? '');

/** The most memory in MiB that a pod of kube-system has used since the last call. */
async function peakMemory(selector: string): Promise<number> {
  const ids = await type(`kubectl get pods -n kube-system -l ${selector} -o jsonpath='{..containerID}'`);
  return Math.max(...loads.splice(0).map(([id, load]) => (ids.includes(id) ? (load?.memory ?? 0) : 0))) / MEBIBYTE;
}

async function timeOf(action: () => Promise<unknown>): Promise<number> {
  const start = cluster.now;
  await action();
  return (cluster.now - start) / SECOND;
}

beforeAll(async () => {
  await cluster.boot();
  await type(
    'sleep 5; kubectl run client --image=wbitt/network-multitool; kubectl wait pod/client --for=condition=Ready',
  );
});

it('lets nginx answer only as fast as its CPU limit allows', async () => {
  const rate = async (): Promise<number> => {
    await type('kubectl rollout status deployment web; sleep 3');
    return numberAfter('Requests per second:', await inClient('ab -n 500 -c 100 http://web/'));
  };
  await type('kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80');
  expect(await rate()).toBeGreaterThan(10_000);
  await type('kubectl set resources deployment web --limits=cpu=20m');
  // 20 ms of CPU in each second are enough for 167 requests.
  expect((await rate()) / 167).toBeCloseTo(1, 1);
});

it('lets a probe wait behind the requests to a described image', async () => {
  await cluster.save('slow.yaml', 'image: example.com/slow:1\nrequest: {cpu: 100ms}\nthreads: 1\n');
  const probe = { httpGet: { port: 80 }, periodSeconds: 1 };
  const pod = { spec: { containers: [{ name: 'slow', image: 'example.com/slow:1', readinessProbe: probe }] } };
  await type(
    `docker push slow.yaml; kubectl run slow --image=slow --port=80 --expose --overrides='${JSON.stringify(pod)}'`,
  );
  await type('kubectl wait pod/slow --for=condition=Ready; sleep 2');
  expect(numberAfter('Slowest:', await inClient('hey -n 40 -c 40 http://slow'))).toBeCloseTo(4, 0);
  expect(await type('kubectl events --for pod/slow')).toMatch(/Readiness probe failed.*deadline exceeded/);
});

describe('1,000 lists of pods at once @sweep', () => {
  const FLOOD =
    '-c 1000 -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" https://10.96.0.1/api/v1/pods';
  const top = async (): Promise<number> =>
    numberAfter('cp-1', await type('kubectl top pod -n kube-system kube-apiserver-cp-1'));

  /** Returns hey's report, and the seconds of an administrator's request during the flood. */
  async function flood(level: string, requests: number): Promise<{ report: string; other: number }> {
    const patch = [{ op: 'replace', path: '/spec/priorityLevelConfiguration/name', value: level }];
    await type(`kubectl patch flowschema service-accounts --type=json -p '${JSON.stringify(patch)}'; sleep 3`);
    await inClient(`hey -n ${requests} ${FLOOD} > /tmp/report &`);
    await cluster.runFor(SECOND / 20);
    const other = await timeOf(() => type('kubectl get --raw /api/v1/namespaces/default'));
    return { other, report: await inClient('sleep 2; cat /tmp/report') };
  }

  beforeAll(() =>
    type('kubectl create clusterrolebinding see --clusterrole=view --serviceaccount=default:default; sleep 20'),
  );

  it('delay every client if they need no seats, and kubectl top shows their work', async () => {
    expect(await top()).toBe(42);
    const { report, other } = await flood('exempt', 2_500);
    expect(numberAfter('[200]\t', report)).toBe(2_500);
    expect(await peakMemory('component=kube-apiserver')).toBeGreaterThan(500);
    expect(other).toBeGreaterThan(0.4);
    const samples = [];
    for (let i = 0; i < 3; i++) samples.push(await type('sleep 8').then(top));
    expect(Math.max(...samples)).toBeGreaterThan(150);
  });

  it('delay mostly their own client under Priority and Fairness', async () => {
    const { report, other } = await flood('global-default', 1_000);
    expect(numberAfter('[429]\t', report)).toBeGreaterThan(500);
    expect(numberAfter('Slowest:', report)).toBeGreaterThan(0.15);
    expect(other).toBeLessThan(0.1);
  });
});

describe('CoreDNS with limits of 10m and 18Mi @sweep', () => {
  /** Asks the pod itself, because its Service drops it when its probes wait too long. */
  async function lookUp(dig: string): Promise<string> {
    const ip = await type("kubectl get pods -n kube-system -l k8s-app=kube-dns -o jsonpath='{..podIP}'");
    const one = `${dig} @${ip.trim()} +short kubernetes.default.svc.cluster.local >> /tmp/found`;
    return inClient(`for i in $(seq 250); do for j in $(seq 8); do ${one}; done & done; wait; grep -c ^10 /tmp/found`);
  }

  beforeAll(async () => {
    await type('kubectl scale -n kube-system deployment coredns --replicas=1');
    await type(
      'kubectl set resources -n kube-system deployment coredns --limits=cpu=10m,memory=18Mi --requests=cpu=10m,memory=18Mi',
    );
    await type('kubectl rollout status -n kube-system deployment coredns; sleep 15');
  });

  it('needs 22 s and more memory for 2,000 lookups', async () => {
    const time = await timeOf(async () => expect(Number(await lookUp('dig'))).toBe(2_000));
    expect(time / 22).toBeCloseTo(1, 1);
    expect(await peakMemory('k8s-app=kube-dns')).toBeGreaterThan(15);
  });

  it('runs out of memory if clients give up and ask again', async () => {
    await lookUp('timeout 1 dig');
    await cluster.runFor(3 * SECOND);
    expect(await type('kubectl describe pods -n kube-system -l k8s-app=kube-dns')).toContain('OOMKilled');
  });
});
