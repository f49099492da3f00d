// @vitest-environment happy-dom
import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createStore, useStore } from 'zustand';
import { RestCard } from './rest-card.tsx';

let around: ReturnType<typeof quietPage>;
vi.mock('../../explain/headline/index.ts', () => ({ freshAt: () => 0 }));
vi.mock('../../explain/headline/quiet.ts', () => ({ isQuiet: () => true }));
vi.mock('../stores/trace-store.ts', () => ({ isPast: () => false }));
vi.mock('../base/class-role.ts', () => ({ classRole: () => around.role }));
vi.mock('../widgets/panes/frame-store.ts', () => ({ useLayout: () => around.layout }));
vi.mock('../session/use-run.ts', () => ({
  useRun: () => around.run,
  usePage: () => around.page,
  useRunState: (pick: (state: object) => unknown) => useStore(around.run.state, pick),
}));

function quietPage({ speed = 1, layout = 'explore', role = undefined as string | undefined, page = {} } = {}) {
  const status = { now: 0, running: true, speed };
  const session = {
    pause: async () => void (status.running = false),
    resume: async () => void (status.running = true),
    status: async () => status,
  };
  const run = {
    state: createStore(() => ({ session, gateway: {} })),
    trace: createStore(() => ({ live: { model: {}, status } })),
    listeners: new Set<{ reached(now: number): void }>(),
    terminals: { isBusy: false },
    options: {},
  };
  return { run, status, layout, role, page: { state: createStore(() => page) } };
}

const leaveAlone = (seconds: number) =>
  act(async () => {
    vi.advanceTimersByTime(seconds * 1_000);
    around.status.now += seconds * 1_000_000;
    for (const listener of around.run.listeners) listener.reached(around.status.now);
  });

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

it('rests five minutes after the last touch, and resumes at the next', async () => {
  around = quietPage();
  render(<RestCard />);
  await leaveAlone(200);
  fireEvent.pointerMove(document);
  await leaveAlone(299);
  expect(around.status.running).toBe(true);

  await leaveAlone(1);
  expect(around.status.running).toBe(false);
  expect(screen.getByRole('status').textContent).toContain('its clock has stopped');

  fireEvent.keyDown(document);
  expect(around.status.running).toBe(true);
  expect(screen.queryByRole('status')).toBeNull();
});

it.each([
  ['above 1×', { speed: 2 }],
  ['in Present', { layout: 'present' }],
  ['in a class', { role: 'teacher' }],
  ['during an exam', { page: { screen: {} } }],
])('never rests %s', async (_, situation) => {
  around = quietPage(situation);
  render(<RestCard />);
  await leaveAlone(3_600);
  expect(around.status.running).toBe(true);
});
