import { afterEach, expect, test, vi } from 'vitest';
import { actionsOf } from '../../../proof/actions.ts';
import { SECOND } from '../../../sim/env.ts';
import { createSession } from '../../../sim/hub.ts';
import { createInThread } from '../../../sim/placement/in-thread.ts';
import type { Input, InputAction, Recording } from '../../../sim/session.ts';
import type { HubWorker } from '../hub.ts';
import { inputs } from '../inputs.ts';
import { lastAction } from './actions.ts';
import { planOf } from './plan.ts';
import { Replay } from './replay.ts';
import { Standby, type StandbyState } from './standby.ts';

const timed = (...actions: readonly InputAction[]): Input[] =>
  actions.map((action, i) => ({ ...action, at: (i + 1) * SECOND }));
const recordingOf = (all: readonly Input[]): Recording => ({
  ...{ format: 'kubarium/2', seed: 1, epoch: 0, topology: {} },
  ...{ inputs: all, until: 60 * SECOND, hash: 'ab' },
});
const request = (method: string) =>
  inputs.request({ t: 'request', id: 1, conn: 1, method, path: '/x?y', headers: {}, body: '' });

afterEach(() => void vi.useRealTimers());

test('Undo takes back the last step of the user, and neither reads nor parts of a command', () => {
  const last = (...actions: readonly InputAction[]) => lastAction(timed(...actions), -1);
  const [off, typed] = [inputs.fault('power-off cp-1'), inputs.line(1, 'fault power-off cp-1')];
  expect(last(off, request('GET'), inputs.interrupt(1), inputs.line(1, ' '))).toEqual({
    at: SECOND,
    text: 'power-off cp-1',
  });
  expect(last(typed, off, inputs.answer(1, undefined))?.at).toBe(SECOND);
  expect(last(typed, off, inputs.answer(1, undefined), inputs.fault('heal 1'))?.text).toBe('heal 1');
  expect(last(inputs.line(1, 'kubectl edit pod a'), off, inputs.answer(1, 'kind: Pod'))?.at).toBe(2 * SECOND);
  expect(last(off, request('PATCH'))?.text).toBe('PATCH /x');
  expect(last(off, inputs.file('a.yaml', ''))?.text).toBe('save a.yaml');
  expect(lastAction(timed(off, request('GET')), SECOND)).toBeUndefined();
});

test("Undo skips the browser's loads, but not a form that it posts", () => {
  const last = (...actions: readonly InputAction[]) => lastAction(timed(...actions), -1)?.text;
  const off = inputs.fault('power-off cp-1');
  const loads = [
    inputs.browser({ do: 'reload' }),
    inputs.browser({ do: 'repeat', on: false }),
    inputs.browser({ do: 'login', user: 'ada', password: 'secret' }),
    inputs.browser({ do: 'submit', action: '/find', method: 'GET', fields: [] }),
  ];
  const post = inputs.browser({ do: 'submit', action: '/login?key=1', method: 'POST', fields: [['password', 'x']] });
  expect(last(off, ...loads)).toBe('power-off cp-1');
  expect(last(off, post, ...loads)).toBe('POST /login in the browser');
  const actions = actionsOf(timed(inputs.line(0, 'ls'), ...loads, post));
  expect(actions.map(({ text, inputs: own }) => [text, own])).toEqual([
    ['ls', [0]],
    ['POST /login in the browser', [5]],
  ]);
});

test('a branch has the inputs before its moment, or all but the removed ones', () => {
  const all = timed(...['pause a', 'pause b', 'heal 2', 'heal 1'].map(inputs.fault));
  const parent = recordingOf(all);
  expect(planOf(parent, {}, 2 * SECOND).recording).toMatchObject({ inputs: all.slice(0, 1), until: 2 * SECOND });
  expect(planOf(parent, {}, Infinity)).toMatchObject({ at: parent.until, recording: { inputs: all, hash: '' } });
  expect(planOf(parent, { without: [0] }, Infinity)).toMatchObject({
    at: SECOND,
    recording: { until: parent.until, inputs: [all[1], { at: 3 * SECOND, command: 'heal 1' }] },
  });
  const added = { ...inputs.fault('pause c'), at: 1.5 * SECOND };
  expect(planOf(parent, { at: 3 * SECOND, inputs: [added] }, 0)).toMatchObject({
    at: added.at,
    recording: { inputs: [all[0], added], until: added.at + 1 },
  });
});

/** A hub without machines. The hash of its runs depends on their inputs. */
function emptyHub(): Pick<HubWorker, 'open'> & { runs: number } {
  const nothing = async (): Promise<void> => undefined;
  return {
    runs: 0,
    async open() {
      const machines = { hosts: [], defaultLatency: 500 };
      const session = createSession({ seed: 1, epoch: 0, topology: {}, machines, placement: createInThread({}) });
      this.runs++;
      return {
        ...{ session, observe: nothing, endReplay: nothing, openGateway: nothing, closeGateway: nothing },
        schedule: async (more) => session.schedule(more),
        inject: async (action) => session.inject(action),
        close: () => session.stop().then(() => void this.runs--),
      };
    },
  };
}

const replayIn = (hub: Pick<HubWorker, 'open'>): Replay =>
  new Replay(hub, { seed: 1, epoch: 0, topology: {}, placement: 'in-thread' }, recordingOf([]));

test("a replay notices that its hash is not the original run's", async () => {
  const hub = emptyHub();
  const all = timed(inputs.line(1, 'a'), inputs.line(1, 'b'));
  const [original, same, other] = [replayIn(hub), replayIn(hub), replayIn(hub)];
  await original.extend(all);
  await original.reach(3 * SECOND, []);
  const marks = [{ at: 3 * SECOND, hash: (await (await original.opened).session.status()).hash }];
  await Promise.all([same.extend(all), other.extend(all.slice(1))]);
  await Promise.all([same.reach(5 * SECOND, marks), other.reach(5 * SECOND, marks)]);
  expect([same.differsAt, other.differsAt]).toEqual([undefined, 3 * SECOND]);
  await expect(same.extend([...all, ...all])).rejects.toThrow('an input lies in the past');
  for (const replay of [original, same, other]) replay.close();
});

test('the standby yields to a busy run, goes on forward, starts anew backward, and rests without a timer', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  const hub = emptyHub();
  const all = timed(...['a', 'b', 'c', 'd', 'e'].map((line) => inputs.line(1, line)));
  let state: StandbyState = 'none';
  let isBusy = true;
  const open = vi.fn(() => replayIn(hub));
  const standby = new Standby((now) => (state = now));
  const aim = (at: number): void =>
    standby.aim({ at, inputs: all, marks: [], open, step: 2 * SECOND, isBusy: () => isBusy });
  const ready = () => vi.waitFor(() => expect(state).toBe('ready'), 30_000);

  aim(3 * SECOND);
  await vi.advanceTimersByTimeAsync(10_000);
  expect([state, hub.runs]).toEqual(['working', 0]);
  isBusy = false;
  await ready();
  aim(5 * SECOND);
  await ready();
  expect([open.mock.calls.length, vi.getTimerCount()]).toEqual([1, 0]);
  aim(2 * SECOND);
  await ready();
  expect([open.mock.calls.length, hub.runs]).toEqual([2, 1]);

  const taken = standby.take(all.slice(0, 1), 2 * SECOND - 5_000);
  expect((await (await taken?.opened)?.session.export())?.inputs).toEqual(all.slice(0, 1));
  taken?.close();
  aim(4 * SECOND);
  await ready();
  expect(standby.take(all.slice(1), 9 * SECOND)).toBeUndefined();
  await vi.waitFor(() => expect([state, hub.runs]).toEqual(['none', 0]), 30_000);
});
