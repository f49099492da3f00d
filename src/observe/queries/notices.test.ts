// Teachers' lessons match on the result of the `notices` query, so the released texts in this file must never change.
import { expect, it } from 'vitest';
import { SECOND } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { NoticeFinder } from '../notices/finder.ts';
import { parseQuery } from './expression.ts';
import { Facts } from './facts.ts';
import { note, power, write } from './trace.testing.ts';

const ownerReferences = [{ kind: 'ReplicaSet', name: 'web', uid: 'web', controller: true }];
const pod = (status = {}): object => ({
  metadata: { namespace: 'default', ownerReferences },
  spec: { nodeName: 'worker-1' },
  status,
});
const waitingPod = (reason: string): object =>
  pod({ containerStatuses: [{ image: 'ngnix', state: { waiting: { reason } } }] });
const slice = (ready: boolean): object => ({
  metadata: { namespace: 'default', labels: { 'kubernetes.io/service-name': 'web' } },
  endpoints: [{ conditions: { ready }, targetRef: { name: 'web-a', uid: 'a' } }],
});
const response = (at: number, status: number, took: number): TraceEvent =>
  note(at, { type: 'internet', url: 'http://shop/', regular: true, status, took });

const TRACE = [
  note(0, { type: 'raft.role', member: 'cp-1', term: 1, role: 'leader', leader: 'cp-1' }),
  note(0, { type: 'belief', component: 'cp-2/kube-scheduler', resource: 'pods', resourceVersion: '1', by: 'list' }),
  write(1, 'services/specs/default/web', { status: { loadBalancer: { ingress: [{ ip: '203.0.113.100' }] } } }),
  write(2, 'horizontalpodautoscalers/default/web', {
    spec: { scaleTargetRef: { name: 'web' } },
    status: { lastScaleTime: '2026-01-01T00:00:02Z', currentReplicas: 1, desiredReplicas: 2 },
  }),
  write(3, 'replicasets/default/web', { metadata: { uid: 'web' } }),
  write(4, 'pods/default/web-a', waitingPod('ErrImagePull')),
  write(5, 'pods/default/web-a', waitingPod('CrashLoopBackOff')),
  write(6, 'pods/default/web-a', pod({ conditions: [{ type: 'DisruptionTarget', reason: 'TerminationByKubelet' }] })),
  write(7, 'pods/default/web-a'),
  write(8, 'pods/default/web-b', pod({ conditions: [{ type: 'PodScheduled', reason: 'Unschedulable' }] })),
  write(9, 'pods/default/bare', {}),
  write(10, 'pods/default/bare'),
  write(11, 'endpointslices/default/web', slice(true)),
  write(12, 'endpointslices/default/web', slice(false)),
  write(13, 'jobs/default/report-1', { metadata: { ownerReferences: [{ kind: 'CronJob', name: 'report' }] } }),
  write(14, 'deployments/default/web', {
    spec: { replicas: 2 },
    status: { replicas: 2, updatedReplicas: 2, availableReplicas: 2 },
  }),
  write(15, 'deployments/default/web', { status: { conditions: [{ reason: 'ProgressDeadlineExceeded' }] } }),
  note(16, { type: 'disk', disk: 'data', machine: 'worker-1', state: 'attached' }),
  note(17, { type: 'disk', disk: 'data', machine: 'worker-2', state: 'attached' }),
  note(18, {
    type: 'admission',
    by: 'webhook',
    name: 'guard',
    configuration: 'guard',
    verdict: 'failed',
    text: '',
    request: { operation: 'CREATE', kind: 'Pod', resource: 'pods', namespace: '', name: '', user: '', dryRun: false },
  }),
  power(19, 'cp-1', 'off'),
  response(20, 503, 1),
  response(40, 200, 3 * SECOND),
];

it.each([
  ['address-assigned', 'The Service web has got the external address 203.0.113.100.', 'Service web now has'],
  ['autoscaled', 'The autoscaler scales web up from 1 to 2 pods.', 'scaled web up from 1 to 2 replicas'],
  ['crash-loop', 'web crashes again and again.', 'CrashLoopBackOff'],
  ['disk-moved', 'A disk has followed its pod from worker-1 to worker-2.', 'attached to worker-2'],
  ['endpoint-left', 'The pod web-a is not Ready and leaves the endpoints of web.', 'stops routing'],
  ['job-started', 'The CronJob report starts the Job report-1.', 'started Job report-1'],
  ['no-endpoints', 'The Service web has lost its last endpoint.', 'lost its last endpoint'],
  ['no-quorum', 'etcd has no quorum: nothing can be changed.', 'all writes fail'],
  ['pod-evicted', 'A pod of web is evicted from worker-1: the kubelet ends it.', 'from worker-1 by the kubelet'],
  ['pod-lost', 'The pod bare was deleted. It has no controller, so nothing replaces it.', 'No controller owned it'],
  ['pod-replaced', 'The pod web-a was deleted, and its ReplicaSet has replaced it.', 'ReplicaSet replaced it'],
  ['pod-unschedulable', 'A pod of web fits on no node.', 'One of the web Pods cannot be scheduled'],
  ['pods-ready', 'All 2 pods of web are Ready.', 'All 2 web Pods'],
  ['pull-failed', 'The image ngnix of web cannot be pulled.', 'ErrImagePull'],
  ['rollout-stuck', 'The rollout of web has passed its deadline. Nothing undoes it.', 'progress deadline'],
  ['stale-belief', 'A program on cp-2 has missed changes of pods for 10 s.', 'stale Pod cache'],
  ['visits-fail', 'Visitors of http://shop/ get the error 503.', 'are failing with 503'],
  ['visits-served', 'Visitors of http://shop/ are served again, but slowly.', 'are succeeding again'],
  ['visits-slow', 'Visits to http://shop/ are slow.', 'Requests to'],
  ['webhook-fails', 'The webhook guard fails, so the API server refuses to create pods.', 'rejects requests'],
])('%s has its released text in queries and its current text on the page', (kind, released, current) => {
  const facts = new Facts();
  const pageTexts = new Map<string, string>();
  const finder = new NoticeFinder((notice) => pageTexts.set(notice.kind, notice.text));
  for (const event of TRACE) {
    facts.see(event);
    finder.see(event);
  }
  expect(parseQuery(`notices ${kind}`)(facts, 0)).toEqual([released]);
  expect(pageTexts.get(kind)).toContain(current);
});
