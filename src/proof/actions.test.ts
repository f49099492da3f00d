import { describe, expect, it } from 'vitest';
import type { Input, InputAction } from '../sim/session.ts';
import { actionsOf, inputsWithout } from './actions.ts';

const to = (process: string, message: object): InputAction => ({
  kind: 'text',
  process,
  text: JSON.stringify(message),
});
const key = (kind: string, more = {}): InputAction => to('laptop/terminal', { session: 1, kind, ...more });
const line = (text: string): InputAction => key('line', { text });
const fault = (command: string): InputAction => ({ kind: 'fault', command });
const request = (process: string, id: number, conn: number, method: string): InputAction =>
  to(process, {
    t: 'request',
    id,
    conn,
    method,
    path: '/apis/apps/v1/namespaces/default/deployments/web?x=1',
    headers: { 'user-agent': 'kubectl/v1.35.0' },
  });
const timed = (...actions: InputAction[]): Input[] => actions.map((action, i) => ({ ...action, at: i * 1_000_000 }));
const grouped = (...args: Parameters<typeof actionsOf>) => actionsOf(...args).map(({ text, inputs }) => [text, inputs]);

describe('the actions of a user', () => {
  it('gives a typed line its keys, its answer and its fault', () => {
    const inputs = timed(
      key('open'),
      line('kubectl get pods -w'),
      key('interrupt'),
      line('fault  kill cp-1/etcd'),
      fault('kill cp-1/etcd'),
      key('answer'),
      line('for n in 1; do fault pause worker-$n; done'),
      fault('pause worker-1'),
      key('answer'),
      fault('kill cp-1/etcd'),
    );
    expect(actionsOf(inputs).map(({ inputs: own }) => own)).toEqual([[1, 2], [3, 4, 5], [6, 7, 8], [9]]);
  });

  it('gives a command the lines that it reads, but not a command that was typed ahead', () => {
    const inputs = timed(line('ssh worker-1'), line('ls'), line('exit'), line('sleep 5'), line('ls'));
    const started = [
      { at: 0, line: 'ssh worker-1' },
      { at: 3_000_000, line: 'sleep 5' },
      { at: 8_000_000, line: 'ls' },
    ];
    expect(grouped(inputs, started)).toEqual([
      ['ssh worker-1\nls\nexit', [0, 1, 2]],
      ['sleep 5', [3]],
      ['ls', [4]],
    ]);
  });

  it('gives a fault its heal, and keeps a heal of several faults', () => {
    const inputs = timed(
      fault('power-off worker-1'),
      fault('pause worker-2'),
      fault('power-on worker-1'),
      line('fault heal 2'),
      fault('heal 2'),
      key('answer'),
      fault('pause worker-1'),
      fault('pause worker-2'),
      fault('heal all'),
    );
    expect(actionsOf(inputs).map(({ inputs: own, healedAt = 0 }) => [own, healedAt / 1_000_000])).toEqual([
      [[0, 2], 2],
      [[1, 3, 4, 5], 4],
      [[6], 8],
      [[7], 8],
    ]);
  });

  it('names the saved file in the command that uses it', () => {
    const inputs = timed(
      key('file', { path: 'web.yaml', text: '' }),
      line('cat web.yaml'),
      line('k apply -f web.yaml'),
    );
    expect(grouped(inputs)).toEqual([
      ['cat web.yaml', [1]],
      ['k apply -f web.yaml  # after you saved web.yaml', [2]],
    ]);
  });

  it('counts a write of the dashboard, and a whole connection of a client', () => {
    const inputs = timed(
      request('laptop/dashboard', 1, 1, 'GET'),
      request('laptop/dashboard', 2, 1, 'DELETE'),
      request('door/door', 1, 1, 'GET'),
      request('door/door', 2, 2, 'GET'),
      request('door/door', 3, 1, 'PATCH'),
      to('door/door', { t: 'cancel', id: 2 }),
      to('door/door', { t: 'gone', conn: 1 }),
    );
    expect(grouped(inputs)).toEqual([
      ['deleted deployment default/web in the dashboard', [1]],
      ['changed deployment default/web with kubectl', [2, 4, 6]],
      ['read with kubectl', [3, 5]],
    ]);
  });

  it.each([
    ['kubectl -n x get pods | grep web', true],
    ['visit http://10.0.0.21:30080/', true],
    ['visit http://10.0.0.21:30080/ every 1s', false],
    ['kubectl get pods; kubectl delete pod a', false],
    ['kubectl get deploy -o yaml | kubectl delete -f -', false],
    ['echo a > b', false],
  ])('guesses whether %s only reads', (text, isReadOnly) => {
    expect(actionsOf(timed(line(text)))).toMatchObject([{ isReadOnly }]);
  });

  it('numbers the heals again when a fault is left out', () => {
    const inputs = timed(fault('pause a'), fault('pause b'), fault('heal 2'), fault('heal 1'), fault('heal all'));
    expect(inputsWithout(inputs, [0]).map((input) => input.kind === 'fault' && input.command)).toEqual([
      'pause b',
      'heal 1',
      'heal all',
    ]);
  });

  it('gives a fault its resizes, and needs no heal for one that has expired', () => {
    const inputs = timed(
      fault('loss 5% svc/api for 2s'),
      fault('latency 1s svc/api'),
      fault('resize 2 3s'),
      fault('heal all'),
      fault('monkey'),
      fault('heal 3.1'),
      fault('heal 3'),
    );
    expect(actionsOf(inputs).map(({ inputs: own, healedAt = 0 }) => [own, healedAt / 1_000_000])).toEqual([
      [[0], 0],
      [[1, 2, 3], 3],
      [[4, 5, 6], 6],
    ]);
    const without = (...left: number[]) =>
      inputsWithout(inputs, left).map((input) => 'command' in input && input.command);
    expect(without(0)).toEqual(['latency 1s svc/api', 'resize 1 3s', 'heal all', 'monkey', 'heal 2.1', 'heal 2']);
    expect(without(1, 4)).toEqual(['loss 5% svc/api for 2s', 'heal all']);
  });
});
