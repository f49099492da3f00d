import { expect, it } from 'vitest';
import { parseYaml } from '../../../lib/yaml/index.ts';
import type { Obj } from '../../kubectl/server.ts';
import { readiness } from './readiness.ts';

const TWO_READY = 'status: {replicas: 2, readyReplicas: 2, updatedReplicas: 1}';

it.each([
  ['apps/v1', 'Deployment', 'spec: {replicas: 1, paused: true}', undefined],
  ['apps/v1', 'Deployment', 'status: {conditions: [{type: Progressing, reason: ProgressDeadlineExceeded}]}', 'Failed'],
  ['apps/v1', 'StatefulSet', `spec: {replicas: 2}, ${TWO_READY}`, 'InProgress'],
  [
    'apps/v1',
    'StatefulSet',
    `spec: {replicas: 2, updateStrategy: {rollingUpdate: {partition: 1}}}, ${TWO_READY}`,
    undefined,
  ],
  ['apps/v1', 'DaemonSet', 'status: {desiredNumberScheduled: 0}', 'InProgress'],
  ['apps/v1', 'DaemonSet', 'metadata: {generation: 2}, status: {observedGeneration: 1}', 'InProgress'],
  ['batch/v1', 'Job', 'status: {startTime: "2026-01-01T00:00:00Z"}', undefined],
  ['v1', 'PersistentVolumeClaim', 'status: {phase: Pending}', 'InProgress'],
  ['v1', 'Pod', 'status: {containerStatuses: [{state: {waiting: {reason: CrashLoopBackOff}}}]}', 'Failed'],
  ['shop.example/v1', 'Coupon', 'status: {conditions: [{type: Ready, status: "False"}]}', 'InProgress'],
])('judges %s %s with %s', (apiVersion, kind, fields, status) => {
  expect(readiness({ apiVersion, kind, ...(parseYaml(`{${fields}}`) as Obj) }, 0)?.status).toBe(status);
});
