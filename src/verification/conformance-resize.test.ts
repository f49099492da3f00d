// The steps of upstream's conformance specs "Pod InPlace Resize Container" (test/e2e/common/node/pod_resize.go).
import { beforeAll, describe, expect, it } from 'vitest';
import type { Pod } from '../api/types.gen.ts';
import { deepEqual } from '../lib/json.ts';
import { MINUTE, SECOND } from '../sim/env.ts';
import { Cluster, isReady } from '../cluster/cluster.ts';

/** Thousandths of a core and mebibytes. 0: not set. */
type Amounts = readonly [cpuRequest: number, cpuLimit: number, memoryRequest: number, memoryLimit: number];

const guaranteed = (cpu: number, memory: number): Amounts => [cpu, cpu, memory, memory];
const THREE = [guaranteed(20, 35), guaranteed(22, 37), guaranteed(24, 39)];
const SLEEPER = { name: 'c1', image: 'registry.k8s.io/e2e-test-images/busybox:1.37.0-1', command: ['sleep', '1d'] };
/** runc's weights for these requests. */
const WEIGHTS: Readonly<Record<number, number>> = {
  0: 1,
  1: 1,
  2: 1,
  15: 5,
  17: 5,
  19: 5,
  20: 6,
  22: 6,
  24: 6,
  25: 6,
  27: 7,
  29: 7,
};

function resourcesOf([cpuRequest, cpuLimit, memoryRequest, memoryLimit]: Amounts): Record<string, object> {
  const side = (name: string, cpu: number, memory: number): Record<string, object> =>
    cpu + memory === 0
      ? {}
      : { [name]: { ...(cpu === 0 ? {} : { cpu: `${cpu}m` }), ...(memory === 0 ? {} : { memory: `${memory}Mi` }) } };
  return { ...side('requests', cpuRequest, memoryRequest), ...side('limits', cpuLimit, memoryLimit) };
}

const containersOf = (all: readonly Amounts[]): object[] =>
  all.map((amounts, index) => ({ name: `c${index + 1}`, resources: resourcesOf(amounts) }));

const cluster = new Cluster({ seed: 6, topology: { controlPlanes: 1, workers: 1 } });
const pod = (): Pod | undefined => cluster.view.get<Pod>('/registry/pods/default/resize');
const exec = (line: string, container = 'c1'): Promise<string> =>
  cluster.type(`kubectl exec resize -c ${container} -- /bin/sh -c '${line}'`);

async function create(all: readonly Amounts[], more: object = {}): Promise<void> {
  const containers = containersOf(all).map((container) => ({
    ...container,
    image: SLEEPER.image,
    command: ['/bin/sh', '-c', 'grep Cpus_allowed_list /proc/self/status | cut -f2 && sleep 1d'],
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
    ...more,
  }));
  const securityContext = { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: 'RuntimeDefault' } };
  await start({ containers, securityContext });
  await verify(all);
}

async function start(fields: object): Promise<void> {
  const spec = { ...fields, restartPolicy: 'OnFailure', terminationGracePeriodSeconds: 0 };
  await cluster.save('pod.json', JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'resize' }, spec }));
  await cluster.type('kubectl delete pod resize --ignore-not-found; kubectl create -f pod.json');
  await cluster.type('kubectl wait --for=condition=Ready pod/resize');
}

async function patch(all: readonly Amounts[]): Promise<void> {
  const body = JSON.stringify({ spec: { containers: containersOf(all) } });
  expect(await cluster.type(`kubectl patch pod resize --subresource resize -p '${body}'`)).toBe('pod/resize patched\n');
}

async function verify(all: readonly Amounts[]): Promise<void> {
  const statuses = () => pod()?.status?.containerStatuses ?? [];
  const isResized = (): boolean => {
    const now = pod();
    return (
      now !== undefined &&
      isReady(now) &&
      deepEqual(
        statuses().map(({ resources }) => resources),
        all.map(resourcesOf),
      )
    );
  };
  expect(await cluster.runUntil(isResized, MINUTE)).toBe(true);
  for (const [index, amounts] of all.entries()) {
    const [request, cpu, , memory] = amounts;
    const files = 'for f in memory.max cpu.max cpu.weight; do head -n 1 /sys/fs/cgroup/$f; done';
    expect(await exec(files, `c${index + 1}`)).toBe(
      `${memory * 1024 * 1024 || 'max'}\n${cpu === 0 ? 'max' : Math.max(1_000, cpu * 100)} 100000\n${WEIGHTS[request]}\n`,
    );
    expect(statuses()[index]).toMatchObject({ restartCount: 0, allocatedResources: resourcesOf(amounts)['requests'] });
  }
  expect(pod()?.status?.conditions?.filter(({ type }) => type.startsWith('PodResize'))).toEqual([]);
}

describe('the resize of a running pod', () => {
  beforeAll(async () => {
    await cluster.boot();
    await cluster.runFor(6 * SECOND);
  }, 60_000);

  it('changes guaranteed containers in both directions, and back', async () => {
    await create(THREE);
    for (const wanted of [
      [guaranteed(25, 40), guaranteed(27, 42), guaranteed(19, 34)],
      [guaranteed(25, 40), guaranteed(17, 32), guaranteed(19, 34)],
      [guaranteed(25, 35), guaranteed(17, 42), guaranteed(29, 44)],
    ].flatMap((each) => [each, THREE])) {
      await patch(wanted);
      await verify(wanted);
    }
  });

  it('shows a read-only cgroup v2 in containers, and cgroup v2 on machines', async () => {
    expect(await exec('mount -t cgroup2')).toMatch(/^cgroup on \/sys\/fs\/cgroup type cgroup2 \(ro,.*\)\n$/);
    expect(await exec('mount -t cgroup; stat -fc %T /sys/fs/cgroup/')).toBe('cgroup2fs\n');
    expect(await exec('ls /sys/fs/cgroup')).toMatch(/cgroup\.controllers\n[^]*cpu\.weight\n[^]*memory\.max\n/);
    expect(await exec('cd /sys/fs/cgroup; test -f cpu.max && cp cpu.m* /tmp && cat /tmp/cpu.max')).toBe(
      '2000 100000\n',
    );
    expect(await exec('echo 1 > /sys/fs/cgroup/cpu.weight')).toContain('Read-only file system');
    expect(await cluster.type('kubectl logs resize -c c1')).toMatch(/^0-\d+\n$/);
    expect(await cluster.type('ssh worker-1 stat -fc %T /sys/fs/cgroup/')).toBe('cgroup2fs\n');
    expect(await cluster.type('ssh worker-1 mount -t cgroup2')).toContain('on /sys/fs/cgroup type cgroup2 (rw,');
  });

  it('adds limits and requests to burstable containers', async () => {
    await create([
      [20, 0, 0, 0],
      [0, 0, 35, 0],
      [20, 0, 35, 0],
      [20, 0, 0, 0],
      [0, 0, 35, 0],
    ]);
    const wanted: Amounts[] = [
      [25, 35, 0, 0],
      [0, 0, 30, 50],
      [20, 0, 30, 0],
      [15, 0, 35, 0],
      [20, 0, 40, 0],
    ];
    await patch(wanted);
    await verify(wanted);
  });

  it('restarts nothing for amounts that are equal in the kernel', async () => {
    await create([[2, 10, 0, 0]], { resizePolicy: [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }] });
    for (const wanted of [
      [1, 5, 0, 0],
      [2, 10, 0, 0],
    ] as const) {
      await patch([wanted]);
      await verify([wanted]);
    }
  });

  it('takes a whole pod at the subresource, and returns the whole pod', async () => {
    await create([[20, 0, 35, 0]]);
    await cluster.type(
      'kubectl get pod resize -o json | sed s/20m/25m/ | sed s/35Mi/40Mi/ | kubectl replace --subresource resize -f -',
    );
    await verify([[25, 0, 40, 0]]);
    expect(pod()?.metadata.generation).toBe(2);
    const read = (path: string): Promise<string> =>
      cluster.type(`kubectl get --raw /api/v1/namespaces/default/pods/${path}`);
    expect(await read('resize/resize')).toBe(await read('resize'));
  });

  it('changes a sidecar', async () => {
    const sidecar = (memory: number) => ({ name: 'proxy', resources: resourcesOf(guaranteed(20, memory)) });
    await start({ initContainers: [{ ...SLEEPER, ...sidecar(35), restartPolicy: 'Always' }], containers: [SLEEPER] });
    const body = JSON.stringify({ spec: { initContainers: [sidecar(40)] } });
    await cluster.type(`kubectl patch pod resize --subresource resize -p '${body}'`);
    const isResized = () => deepEqual(pod()?.status?.initContainerStatuses?.[0]?.resources, sidecar(40).resources);
    expect(await cluster.runUntil(isResized, MINUTE)).toBe(true);
    expect(await exec('cat /sys/fs/cgroup/memory.max', 'proxy')).toBe(`${40 * 1024 * 1024}\n`);
  });

  it("gives a container without a limit the Pod's limit through the downward API", async () => {
    const env = [{ name: 'LIMIT', valueFrom: { resourceFieldRef: { resource: 'limits.memory', divisor: '1Mi' } } }];
    await start({ resources: { limits: { memory: '50Mi' } }, containers: [{ ...SLEEPER, env }] });
    expect(await exec('echo $LIMIT')).toBe('50\n');
  });
});
