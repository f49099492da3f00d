import { expect, test } from 'vitest';
import { RpcFailure } from '../sim/net/http.ts';
import { logError, logInfo, logText } from './klog.ts';
import type { Printer } from './klog.ts';
import { RequestFailure } from './request-failure.ts';

function written(log: (env: Printer) => void, name = 'kubelet', pid = 1): string {
  let printed = '';
  const now = Date.UTC(2025, 10, 22, 13, 20) * 1000;
  log({ name, pid, now: () => now, print: (text) => (printed += text) });
  return printed;
}

test('a line names its time, its process, its source, and its values in order', () => {
  const values = { lock: 'kube-system/kube-scheduler', count: 3, pods: ['default/a'], absent: undefined };
  expect(written((env) => logInfo(env, 'leaderelection.go:272', 'Successfully acquired lease', values))).toBe(
    'I1122 13:20:00.000000       1 leaderelection.go:272] "Successfully acquired lease" ' +
      'lock="kube-system/kube-scheduler" count=3 pods=["default/a"]\n',
  );
});

test('the kubelet shows its number on the machine, a container the one in its own namespace', () => {
  const line = (env: Printer): void => logText(env, 'W', 'x.go:1', 'text');
  expect(written(line, 'kubelet', 42)).toMatch(/ {6}42 x\.go/);
  expect(written(line, 'a'.repeat(64), 42)).toMatch(/ {7}1 x\.go/);
});

test('a failed request is told as Go tells it, and several lines are indented', () => {
  const failure = new RequestFailure(new RpcFailure('refused', true, '10.0.0.10:6443'), {
    method: 'GET',
    path: '/api',
  });
  expect(written((env) => logError(env, 'x.go:1', 'Failed', failure, { output: 'a\nb\n' }))).toContain(
    '"Failed" err="Get \\"https://10.0.0.10:6443/api\\": dial tcp 10.0.0.10:6443: connect: connection refused" output=<\n\ta\n\tb\n >\n',
  );
});
