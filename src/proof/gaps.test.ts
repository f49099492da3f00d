import { expect, it } from 'vitest';
import { SECOND } from '../sim/env.ts';
import { withoutGaps } from './gaps.ts';
import { typedRun } from './typed-run.testing.ts';

function secondsOf(lines: Record<number, string>, end: number): number[] | undefined {
  const short = withoutGaps(typedRun(lines), end * SECOND);
  return short && [...short.run.inputs.map(({ at }) => at / SECOND), short.end / SECOND];
}

it('keeps the time that the boot and each change need, and little after a command that only reads', () => {
  const lines = {
    100: 'kubectl apply -f a',
    105: 'kubectl get pods',
    900: 'kubectl get pods',
    1800: 'kubectl delete -f a',
  };
  expect(secondsOf(lines, 3600)).toEqual([30, 35, 60, 62, 137]);
});

it('leaves a busy run alone', () => {
  expect(secondsOf({ 20: 'kubectl apply -f a', 80: 'kubectl delete -f a' }, 120)).toBeUndefined();
});
