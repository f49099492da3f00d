// @vitest-environment happy-dom
import { act, renderHook } from '@testing-library/react';
import { expect, test } from 'vitest';
import type { FaultState } from '../../observe/model/world.ts';
import { createRun } from '../session/run.ts';
import { RunContext } from '../session/use-run.ts';
import { NO_STATUS } from '../stores/trace-store.ts';
import { useShownFaults } from './fault-chip.tsx';

test('a part that renders between two drawings shows no fault that the picture may lack', () => {
  const run = createRun({ seed: 1, topology: {}, placement: 'in-thread', epoch: 0 });
  const { model, folded } = run.trace.getState();
  const { result, rerender } = renderHook(() => useShownFaults().map(({ id }) => id), {
    wrapper: ({ children }) => <RunContext value={run}>{children}</RunContext>,
  });
  model.world.faults.set('1', { id: '1' } as FaultState);
  rerender();
  expect(result.current).toEqual([]);
  act(() => folded(new Set(['faults']), NO_STATUS));
  expect(result.current).toEqual(['1']);
  model.world.faults.delete('1');
  rerender();
  expect(result.current).toEqual([]);
});
