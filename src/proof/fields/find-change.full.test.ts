import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { createCluster, why, type WhyReport } from '../../library/index.ts';
import { BUILD } from '../../sim/build.ts';
import { SECOND } from '../../sim/env.ts';
import type { Input, Recording } from '../../sim/session.ts';
import { typedRun } from '../typed-run.testing.ts';

const labels = (app: string) => ({ app });

function deployment(name: string, container: object = {}, pod: object = {}): object {
  const spec = { containers: [{ name, image: 'nginx', ...container }], ...pod };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { selector: { matchLabels: labels(name) }, template: { metadata: { labels: labels(name) }, spec } },
  };
}

const service = (name: string, spec: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { selector: labels(name), ports: [{ port: 80 }], ...spec },
});

const client = (url: string): object =>
  deployment('client', {
    image: 'busybox',
    env: [{ name: 'URL', value: url }],
    command: ['sh', '-c', 'while true; do wget -T 2 -qO- $URL; sleep 3; done'],
  });

const APPLY = 'kubectl apply -f app.yaml';

/** The cluster is ready by this second. */
const START = 8;

/** A run that writes app.yaml and then takes the steps. A text is a typed line, and a number is a wait in seconds. */
function recordingOf(file: string, steps: readonly (string | number)[]): Recording {
  const lines: Record<number, string> = {};
  let second = START;
  for (const step of steps) {
    if (typeof step === 'number') second += step;
    else lines[second++] = step;
  }
  const run = typedRun(lines);
  const text = JSON.stringify({ session: 1, kind: 'file', path: 'app.yaml', text: file });
  const write: Input = { at: (START - 1) * SECOND, kind: 'text', process: 'laptop/terminal', text };
  const inputs = [write, ...run.inputs];
  return { ...run, format: 'kubarium/2', build: BUILD, inputs, choices: {}, until: second * SECOND, hash: '' };
}

/** The report for a run with these objects in app.yaml, and the lines of that file. */
async function explained(objects: readonly object[], ...steps: readonly (string | number)[]) {
  const text = objects.map((object) => stringify(object)).join('---\n');
  const report = await why(JSON.stringify(recordingOf(text, steps)));
  const lines = report.search?.changes.map(({ line = 0 }) => text.split('\n')[line - 1]?.trim());
  return { ...report, lines };
}

const changesOf = ({ search }: WhyReport): string[] | undefined =>
  search?.changes.map(({ action, kind, field, after }) =>
    [action, kind, field.replace(/^spec\.(template\.spec\.)?/, ''), JSON.stringify(after)].join(' ').trim(),
  );

describe('the search inside a change', () => {
  it('narrows a security context to one field, and says what that protected', async () => {
    const securityContext = { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true };
    const report = await explained([deployment('web', { securityContext })], APPLY, 45);
    expect(changesOf(report)).toEqual(['remove Deployment containers[web].securityContext.readOnlyRootFilesystem']);
    expect(report.lines).toEqual(['readOnlyRootFilesystem: true']);
    expect(report.search?.notes).toEqual([
      expect.stringContaining('kept the container from writing'),
      expect.stringContaining('one change that worked'),
    ]);
  });

  it('repairs several mistakes together, and keeps a probe by correcting its port', async () => {
    const container = { envFrom: [{ configMapRef: { name: 'setings' } }], readinessProbe: { tcpSocket: { port: 81 } } };
    const web = deployment('web', { ports: [{ containerPort: 80 }], ...container }, { nodeSelector: { disk: 'ssd' } });
    const report = await explained([web], 'kubectl create configmap settings', APPLY, 40);
    expect(changesOf(report)).toEqual([
      'replace Deployment containers[web].envFrom[0].configMapRef.name "settings"',
      'replace Deployment containers[web].readinessProbe.tcpSocket.port 80',
      'remove Deployment nodeSelector.disk',
    ]);
    expect(report.lines).toEqual(['name: setings', 'port: 81', 'disk: ssd']);
  });

  it('restores a value that a flag changed, and names the command', async () => {
    const update = 'kubectl set image deploy/web web=nginx:1.999';
    const report = await explained([deployment('web')], APPLY, 10, update, 40);
    expect(report.search?.changes).toMatchObject([
      { action: 'restore', before: 'nginx:1.999', after: 'nginx', command: update },
    ]);
    expect(report.search?.changes[0]).not.toHaveProperty('file');
  });

  it("follows a chart's template to the line in a values file", async () => {
    const values = { replicaCount: 1, securityContext: { runAsNonRoot: true } };
    const report = await explained([values], 'helm create shop', 'helm install shop ./shop -f app.yaml', 40);
    expect(report.lines).toEqual(['runAsNonRoot: true']);
  });

  it("finds the port that a Pod listens on, and doesn't count a container that is restarted later @sweep", async () => {
    const report = await explained([], 'helm create shop', 'helm install shop ./shop --set service.port=8080', 80);
    expect(changesOf(report)).toEqual(['replace Deployment containers[shop].ports[http].containerPort 80']);
  });

  it('reports a Ready Pod whose lookups keep failing, and tries the Services that exist', async () => {
    const report = await explained([deployment('web'), service('web'), client('http://web-svc')], APPLY, 40);
    expect(report.summary).toMatch(/^Pod client-\S+ keeps failing to resolve web-svc\./);
    expect(report.explanation.join(' ')).toContain('no Service named web-svc');
    expect(changesOf(report)).toEqual(['replace Deployment containers[client].env[URL].value "http://web"']);
  });

  it('corrects the labels in a policy instead of leaving the policy out', async () => {
    const policy = {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'web' },
      spec: { podSelector: {}, ingress: [{ from: [{ podSelector: { matchLabels: labels('clients') } }] }] },
    };
    const report = await explained([deployment('web'), service('web'), client('http://web'), policy], APPLY, 40);
    expect(changesOf(report)).toEqual([
      'replace NetworkPolicy ingress[0].from[0].podSelector.matchLabels {"app":"client"}',
    ]);
  });

  it('judges a Service by the request that failed @sweep', async () => {
    const web = service('web', { type: 'NodePort', ports: [{ port: 80, targetPort: 8080, nodePort: 30080 }] });
    const report = await explained([deployment('web'), web], APPLY, 20, 'curl -m 3 10.0.0.21:30080', 1);
    expect(report.search?.summary).toMatch(/targetPort set to 80 in Service web .*, your command succeeds\.$/);
  });

  it("doesn't remove the command that fails, and says what it tried", async () => {
    const failing = { command: ['sh', '-c', 'exit 1'], resources: { limits: { memory: '64Mi' } } };
    const { search } = await explained([deployment('web', failing)], APPLY, 40);
    expect(search).toMatchObject({ outcome: 'none', changes: [] });
    expect(search?.summary).toMatch(
      /^No tested change made it work\. \d+ replays tried \d fields? of Deployment web\./,
    );
  });

  it("doesn't count a proxy that answers only because it no longer forwards @sweep", async () => {
    const data = { 'default.conf': 'server { listen 80; location / { proxy_pass http://10.96.0.99; } }' };
    const config = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'web' }, data };
    const volumeMounts = [{ name: 'conf', mountPath: '/etc/nginx/conf.d' }];
    const web = deployment('web', { volumeMounts }, { volumes: [{ name: 'conf', configMap: { name: 'web' } }] });
    const exposed = service('web', { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] });
    const { search } = await explained([config, web, exposed], APPLY, 20, 'curl -m 5 10.0.0.21:30080', 1);
    expect(search).toMatchObject({ outcome: 'none', changes: [] });
  });

  it("doesn't take a database's disk away @sweep", async () => {
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec };
    const command = ['sh', '-c', 'test ! -d /data && sleep 999'];
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
    const db = deployment('db', { command, volumeMounts: [{ name: 'data', mountPath: '/data' }] }, { volumes });
    expect((await explained([claim, db], APPLY, 60)).search).toMatchObject({ outcome: 'none', changes: [] });
  });

  it('reports Pods that keep being evicted, even while a replacement is Ready', async () => {
    const command = ['sh', '-c', 'sleep 20; dd if=/dev/zero of=/cache/a bs=1M count=2; sleep 999'];
    const volumes = [{ name: 'cache', emptyDir: { sizeLimit: '1Mi' } }];
    const web = deployment('web', { command, volumeMounts: [{ name: 'cache', mountPath: '/cache' }] }, { volumes });
    const report = await explained([web], APPLY, 140);
    expect(report.summary).toMatch(/^\d web Pods have been evicted and replaced\. Usage of EmptyDir/);
    expect(changesOf(report)).toEqual(['remove Deployment volumes[cache].emptyDir.sizeLimit']);
  });

  it("doesn't call a run healthy because another workload is making progress", async () => {
    const steps = [
      'kubectl run old --image=nginx:9.99',
      200,
      'kubectl create job slow --image=busybox -- sleep 99',
      20,
    ];
    expect(await explained([], ...steps)).toMatchObject({
      healthy: false,
      summary: expect.stringMatching(/^Pod old /),
    });
  });

  it('credits no change for a slow start', async () => {
    const slow = { readinessProbe: { exec: { command: ['test', '-f', '/tmp/up'] }, periodSeconds: 1 } };
    const web = deployment('web', { ...slow, command: ['sh', '-c', 'sleep 60; touch /tmp/up; sleep 999'] });
    expect((await explained([web], APPLY, 45)).search).toMatchObject({ outcome: 'recovers', changes: [] });
  });

  it('searches nothing when a fault explains the problem', async () => {
    const cluster = await createCluster({ controlPlanes: 1, workers: 1 });
    await cluster.type('kubectl create deployment web --image=nginx');
    await cluster.runFor('10s');
    await cluster.type('fault power-off worker-1');
    await cluster.runFor('60s');
    const report = await why(await cluster.save());
    await cluster.stop();
    expect(report).toMatchObject({ healthy: false, search: null });
    expect(report.causes).toEqual([{ action: expect.stringContaining('worker-1'), proven: false }]);
  });
});
