import { expect, it } from 'vitest';
import { SECOND } from '../../sim/env.ts';
import { DrillRun } from '../drill-run.ts';
import { bareObject, deploymentWith, serviceWith, SHOP_IMAGE, yamlStream } from './manifests.testing.ts';
import { readApplication } from './read.ts';
import { startApplication } from './start.ts';

async function start(...objects: object[]) {
  const application = await readApplication({ files: { 'a.yaml': yamlStream(...objects) } });
  const run = new DrillRun({ controlPlanes: 1, workers: 1, cloud: true, controlPlaneNodes: false }, 1);
  await run.boot();
  return { run, application, obstacle: await startApplication(run, application) };
}

const claim = (name: string, mode: string, spec = {}) =>
  bareObject('v1', 'PersistentVolumeClaim', name, {
    spec: { accessModes: [mode], resources: { requests: { storage: '1Gi' } }, storageClassName: name, ...spec },
  });

it('starts private images with every probe, and placeholders for all that they need', async () => {
  const volumes = [
    ...['absent', 'disk', 'shared', 'local'].map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
    { name: 'config', configMap: { name: 'config', items: [{ key: 'a', path: 'a' }] } },
    { name: 'vault', csi: { driver: 'secrets.example.com' } },
  ];
  const onMachine = {
    nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['big'] }] }],
  };
  const { run, obstacle } = await start(
    deploymentWith(
      'shop',
      {
        image: `team.example.com:5000/shop@sha256:${'a'.repeat(64)}`,
        imagePullPolicy: 'Never',
        command: ['sh', '-c', '. /opt/env && serve'],
        ports: [{ name: 'web', containerPort: 443 }],
        startupProbe: { httpGet: { port: 'web', path: '/up', scheme: 'HTTPS' } },
        readinessProbe: { grpc: { port: 9000 } },
        resources: { limits: { 'nvidia.com/gpu': 1 } },
        env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'db', key: 'password' } } }],
        volumeMounts: volumes.map(({ name }) => ({ name, mountPath: `/${name}` })),
        securityContext: { runAsNonRoot: true, readOnlyRootFilesystem: true },
      },
      {
        volumes,
        serviceAccountName: 'shop',
        priorityClassName: 'high',
        runtimeClassName: 'gvisor',
        initContainers: [
          { name: 'wait', image: 'busybox', command: ['sleep', '9999'] },
          {
            name: 'proxy',
            image: '${PROXY}',
            restartPolicy: 'Always',
            startupProbe: { tcpSocket: { port: 5432 } },
            readinessProbe: { exec: { command: ['/check'] } },
          },
        ],
      },
    ),
    claim('disk', 'ReadWriteOnce', { volumeName: 'elsewhere' }),
    claim('shared', 'ReadWriteMany'),
    claim('local', 'ReadWriteOnce'),
    bareObject('v1', 'PersistentVolume', 'local', {
      spec: {
        storageClassName: 'local',
        accessModes: ['ReadWriteOnce'],
        capacity: { storage: '1Gi' },
        local: { path: '/ssd' },
        nodeAffinity: { required: onMachine },
      },
    }),
    bareObject('batch/v1', 'Job', 'migrate', {
      spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'app', image: SHOP_IMAGE }] } } },
    }),
  );
  expect(obstacle).toBeUndefined();
  expect(await run.must('kubectl get pods -o wide')).toMatch(/Completed.*\n.*2\/2 +Running +0 .*worker-1/);
});

it('follows the drill file, and gives models and stand-ins new versions', async () => {
  const readinessProbe = { httpGet: { port: 80 }, periodSeconds: 1 };
  const images = [
    { image: 'shop', calls: ['http://api/'] },
    { image: 'api', startup: '20s', sigterm: '10s' },
  ];
  const { run, application } = await start(
    deploymentWith('shop', { image: 'shop', readinessProbe }),
    deploymentWith('web', { image: 'nginx', command: ['nginx', '-g', 'daemon off;'], readinessProbe }),
    deploymentWith('api', { image: 'api' }),
    serviceWith('api', 80),
    { format: 'kubarium-drill/1', images },
  );
  const visit = (host: string) => run.must(`kubectl exec deploy/shop -- curl -si ${host}`);
  expect(await visit('localhost')).toContain('200 OK');
  const address = await run.must('kubectl get pods -l app=api -o jsonpath={..podIP}');
  await run.must('kubectl delete deploy api; sleep 7');
  expect(await visit(address.trim())).toContain('200 OK');
  await run.runFor(7 * SECOND);
  expect(await visit('localhost')).toContain('502');

  for (const { name, newVersion } of application.workloads.slice(0, 2)) {
    await run.must(`${newVersion?.working} && kubectl rollout status deploy/${name} && ${newVersion?.broken}`);
    expect(await run.must(`sleep 15; kubectl get pods -l app=${name}`)).toMatch(/0\/1 +Running +0 /);
  }
});

it.each([
  [{ resources: { requests: { cpu: 640 } } }, /^Deployment shop \(\S+:\d+\) did not start.*insufficient cpu/],
  [
    { image: 'busybox', command: ['sh', '-c', 'sleep 1; echo no licence; exit 3'] },
    /exited with code 3.*no licence.*run: stand-in/,
  ],
  [{ image: 'nginx', securityContext: { readOnlyRootFilesystem: true } }, /exited with code 1.*Read-only file system/],
  [
    { volumeMounts: [{ name: 'absent', mountPath: '/a' }] },
    /^The API server rejected the manifests. \S+:\d+: .*Not found: "absent"/,
  ],
  // The readiness probe's warnings must not use up the kubelet's budget for the Killing event.
  [
    {
      image: 'busybox',
      command: ['sleep', '999'],
      readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 },
      livenessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 10 },
    },
    /its liveness probe failed/,
  ],
])('tells why %j does not start', async (container, reason) => {
  expect((await start(deploymentWith('shop', container))).obstacle).toMatch(reason);
});

it("does not hold the official nginx image's needs against another publisher's image", async () => {
  const container = { image: 'cgr.dev/chainguard/nginx', securityContext: { readOnlyRootFilesystem: true } };
  expect((await start(deploymentWith('shop', container))).obstacle).toBeUndefined();
});
