import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { electionSafety } from '../../observe/invariants/election-safety.ts';
import { NOTICE_RULES } from '../../observe/notices/index.ts';
import { StoryObserver } from '../../observe/story/observer.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { NO_STATUS, TERMINAL } from '../stores/trace-store.ts';
import type { Hub, Watch } from './hub.ts';
import { createRun, type Run } from './run.ts';
import { startRun } from './start-run.ts';

const fail = (): never => {
  throw new Error('planted');
};

let told: string[] = [];

beforeEach(() => {
  told = [];
  vi.stubGlobal('window', { setTimeout: () => 0 });
  vi.stubGlobal('document', { hidden: true });
  const hear = (text: string): number => told.push(text.replace(/ failed.*/, ''));
  vi.stubGlobal('reportError', ({ message }: Error) => hear(message));
  vi.spyOn(console, 'error').mockImplementation(hear);
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** A run whose hub never opens it. The test sends the batches. */
function start(): readonly [Run, Watch] {
  const run = createRun({ seed: 1, topology: {}, placement: 'in-thread', epoch: 0 });
  const open = vi.fn<Hub['open']>(() => new Promise(() => undefined));
  startRun(run, { open, hasWorkers: fail, allowWorkers: fail, takeGateway: fail, restart: fail }, undefined);
  return [run, open.mock.calls[0]?.[1] ?? fail];
}

const head = { at: 1, source: 'cp-1/etcd', seq: 0 };
const LEADS: TraceEvent = {
  ...head,
  kind: 'note',
  note: { type: 'raft.role', member: 'cp-1', role: 'leader', term: 2 },
};
const POWER: TraceEvent = { ...head, kind: 'host', host: 'cp-1', state: 'on' };
const NO_JSON: TraceEvent = { ...head, kind: 'output', process: TERMINAL, stream: 'stdout', text: '{' };

function breakNotice(): void {
  const rule = NOTICE_RULES.find(({ kind }) => kind === 'leader-elected') ?? fail();
  vi.spyOn(rule, 'watch').mockReturnValue({ record: fail });
}

it('goes on when readers of the trace throw, and names each one once', async () => {
  vi.spyOn(electionSafety, 'create').mockReturnValue(fail);
  breakNotice();
  const [run, watch] = start();
  const { model } = run.trace.getState().live;
  vi.spyOn(model.story, 'see').mockImplementation(fail);
  vi.spyOn(model.world.machines, 'set').mockImplementation(fail);
  vi.spyOn(model.history.outputs, 'get').mockImplementation(fail);
  const healthy = { see: vi.fn(), reached: vi.fn() };
  run.listeners.add({ part: 'The judge', see: fail, reached: fail }).add(healthy);
  run.trace.subscribe(fail);
  for (const now of [5, 9]) await watch([LEADS, POWER, NO_JSON], { ...NO_STATUS, now });
  expect(healthy.see).toHaveBeenCalledTimes(6);
  expect(healthy.reached.mock.calls).toEqual([[5], [9]]);
  expect(model.world.members.get('cp-1')?.role).toBe('leader');
  expect(run.trace.getState().status.now).toBe(9);
  expect(told.toSorted()).toEqual([
    'Part of the page',
    `The check "${electionSafety.name}"`,
    'The cluster view',
    'The history',
    'The judge',
    'The notice "leader-elected"',
    'The run summary',
    'The terminal',
  ]);
});

it('shows an error of the simulation', async () => {
  const [run, watch] = start();
  await watch([], { ...NO_STATUS, error: 'planted' });
  expect(run.state.getState().failure).toMatchObject({ title: 'The simulation stopped', detail: 'planted' });
});

it('writes the story in Node when a notice throws, and says so once', () => {
  breakNotice();
  const observer = new StoryObserver();
  observer.see([LEADS, { ...LEADS, at: 7 }]);
  expect(observer.story().until).toBe(7);
  expect(told).toEqual(['kubarium: The notice "leader-elected"']);
});
