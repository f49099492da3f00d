import { expect, it } from 'vitest';
import { DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import type { Topology } from '../../cluster/topology.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import { explain } from '../questions/index.ts';
import { causeOf, sentences } from './headline.ts';
import { podSpec, Watched, workload } from './watched.testing.ts';

const save = (name: string, object: object) => `echo '${JSON.stringify(object)}' > ${name}.json`;
const apply = (object: object) => [save('it', object), 'kubectl apply -f it.json'];
const deploy = (container: object, pod = {}) => apply(workload('Deployment', 'app', podSpec(container, pod)));
const WEB = [
  'kubectl create deployment web --image=nginx --replicas=2',
  'kubectl expose deployment web --port=80 --type=LoadBalancer; sleep 30',
];
const VISIT = 'visit http://203.0.113.100/ every 1s';
const SLEEP = { image: 'busybox', command: ['sleep', '900'] };
const STOP_LISTENING = `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","command":["sleep","900"]}]}}}}'`;

const OUTAGES: Record<string, [lines: string[], says: RegExp, cure?: string]> = {
  'a container that exits with code 0': [
    ['kubectl create deployment box --image=busybox'],
    /box.* keeps exiting.*code 0/,
    'kubectl set image deployment/box busybox=nginx',
  ],
  'a missing command': [deploy({ command: ['serve'] }), /cannot start. exec: "serve": executable file not found/],
  'a cloud disk that several nodes should share': [
    [
      ...apply({
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: { name: 'data' },
        spec: { accessModes: ['ReadWriteMany'], resources: { requests: { storage: '1Gi' } } },
      }),
      ...deploy({}, { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }),
    ],
    /is Pending.*claim data isn't bound because a cloud disk.*ReadWriteOnce/,
  ],
  'a container that crashes every two minutes': [
    [...deploy({ command: ['sh', '-c', 'sleep 120; exit 3'] }), 'sleep 290'],
    /main .*code 3|keeps crashing/,
  ],
  'a full etcd': [
    [
      `ssh cp-1 "sudo sed -i 's/^    - etcd$/    - etcd\\n    - --quota-backend-bytes=4000000/' /etc/kubernetes/manifests/etcd.yaml"; sleep 70`,
      'seq 40000 > big.txt; for i in $(seq 20); do kubectl create configmap big-$i --from-file=big.txt; done',
    ],
    /NOSPACE/,
  ],
  'a finalizer without a controller': [
    [
      ...apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'old', finalizers: ['example.com/keep'] } }),
      'kubectl delete configmap old --wait=false',
    ],
    /ConfigMap old is stuck in deletion.*example.com\/keep/,
    `kubectl patch configmap old -p '{"metadata":{"finalizers":null}}'`,
  ],
  'a StatefulSet without its ServiceAccount': [
    apply(workload('StatefulSet', 'db', podSpec({}, { serviceAccountName: 'db' }))),
    /StatefulSet db has 0 of 1 replicas Ready.*serviceaccount "db" not found/,
  ],
  'a failed Helm upgrade that left the Pods healthy': [
    ['helm create shop; helm install shop shop --wait', 'helm upgrade shop shop --set service.type=Wrong'],
    /^Helm release shop failed at revision 2/,
    'helm rollback shop 1',
  ],
  'a Job over its quota': [
    ['kubectl create quota none --hard=pods=0; sleep 2', 'kubectl create job once --image=busybox'],
    /Job once has no running Pod.*quota/,
  ],
  'an old Job whose Pod never started': [
    ['kubectl create job once --image=busybox:9.99; sleep 200'],
    /once-\w+ cannot start: the image/,
    'kubectl delete job once',
  ],
  'a Pod that calls a closed port': [
    [
      ...WEB,
      'kubectl expose deployment web --name=api --port=81',
      'kubectl run client --image=busybox -- sh -c "while :; do wget -qO- api:81; sleep 3; done"',
    ],
    /Service api is refusing connections.*Cause: kubectl expose/,
    'kubectl delete service/api pod/client --now',
  ],
  'a Job with the labels of a Service': [
    [...WEB, VISIT, 'sleep 10', ...apply(workload('Job', 'web', podSpec(SLEEP, { restartPolicy: 'Never' })))],
    /nothing is listening.*Cause: kubectl apply/,
  ],
  'replacements that Pod Security rejects': [
    [
      ...WEB,
      VISIT,
      'kubectl label namespace default pod-security.kubernetes.io/enforce=restricted',
      'kubectl delete pods --all',
    ],
    /web cannot create its Pods.*PodSecurity.*Cause: kubectl label/,
  ],
  'a file that breaks a working container': [
    [
      ...deploy(
        {
          command: ['sh', '-c', 'until [ -e /data/bad ]; do sleep 1; done; exit 1'],
          volumeMounts: [{ name: 'data', mountPath: '/data' }],
        },
        { volumes: [{ name: 'data', emptyDir: {} }] },
      ),
      'sleep 50',
      'kubectl exec deployment/app -- touch /data/bad',
    ],
    /Cause: kubectl exec/,
  ],
  'a patch that stops a server': [[...WEB, VISIT, 'sleep 10', STOP_LISTENING], /Cause: kubectl patch/],
  'the same patch before the first visitor': [[...WEB, STOP_LISTENING, 'sleep 120', VISIT], /Cause: kubectl patch/],
  'a throttled Pod that is not Ready': [
    deploy({
      image: 'busybox',
      command: ['sh', '-c', 'while :; do :; done'],
      resources: { limits: { cpu: '10m' } },
      readinessProbe: { tcpSocket: { port: 80 } },
    }),
    /Readiness probe failed.*throttled at its CPU limit/,
  ],
  'workers that lose the API server': [
    [...WEB, VISIT, 'fault partition cp-1 balancer | worker-1 worker-2', 'sleep 30'],
    /^(?!.*other Pods).*Cause: partition/,
  ],
};

async function after(lines: string[], topology: Partial<Topology> = {}) {
  const watched = await Watched.boot({ controlPlanes: 1, workers: 2, cloud: true, ...topology });
  for (const line of lines) await watched.cluster.type(line, 10 * MINUTE);
  return watched;
}

it.each(Object.entries(OUTAGES))('the status line keeps reporting %s @sweep', async (_, [lines, says, cure]) => {
  const watched = await after([...lines, 'sleep 60']);
  for (let second = 0; second < 60; second++) {
    const { headline, model, text } = watched;
    expect(sentences(text, causeOf(headline))).toMatch(says);
    const why = headline.subject && explain({ ...model, epoch: DEFAULT_EPOCH }, headline.subject);
    expect([headline.bad, why?.bad], text).toEqual([true, true]);
    await watched.cluster.runFor(SECOND);
  }
  if (cure === undefined) return;
  await watched.type(cure, 'sleep 20');
  await watched.until(/^All is well/, 60);
});

it('blames an apply that resets the replicas of an autoscaled Deployment', async () => {
  const php = podSpec({ image: 'registry.k8s.io/hpa-example', resources: { limits: { cpu: '200m' } } });
  const watched = await after(
    [
      ...apply(workload('Deployment', 'php', php, { replicas: 1 })),
      'kubectl expose deployment php --port=80 --type=LoadBalancer; kubectl autoscale deployment php --min=5 --max=8 --cpu=80%; sleep 80',
      'visit http://203.0.113.100/ every 80ms',
      'sleep 41',
      'kubectl apply -f it.json',
      'sleep 5',
    ],
    { workers: 1, controlPlaneNodes: false },
  );
  for (let second = 0; second < 15; second++) {
    const { headline } = watched;
    // The autoscaler's own news has no cause.
    if (headline.topic !== 'autoscaled')
      expect(causeOf(headline) ?? watched.text).toMatch(/^Cause: kubectl apply -f it.json \(at 2:/);
    await watched.cluster.runFor(SECOND);
  }
});

it('tells the start of the add-ons without their False conditions', async () => {
  const run = new Watched({ controlPlanes: 1, workers: 1 });
  await run.until(/^The add-on metrics-server is starting/, 30);
  expect((await run.until(/reports|^All is well/, 90)).says).toMatch(/^All is well/);
});
