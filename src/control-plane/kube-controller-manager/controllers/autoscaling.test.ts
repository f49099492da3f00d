import { describe, expect, it } from 'vitest';
import type { HorizontalPodAutoscaler, Pod } from '../../../api/types.gen.ts';
import { formatTime } from '../../../lib/time.ts';
import { MINUTE, SECOND } from '../../../sim/env.ts';
import { proposal, type Question } from './horizontal-pod-autoscaler/calculator.ts';
import { limited, noteChange, type History } from './horizontal-pod-autoscaler/limits.ts';

const NOW = 3600 * SECOND;
const SETTINGS = { tolerance: { up: 0.1, down: 0.1 }, initialization: 5 * MINUTE, readinessDelay: 30 * SECOND };

function pod(name: string, over: { ready?: boolean; phase?: string; request?: string } = {}): Pod {
  const { ready = true, phase = 'Running', request = '1' } = over;
  const started = formatTime(NOW - 10 * MINUTE);
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { containers: [{ name: 'c', resources: request === '' ? {} : { requests: { cpu: request } } }] },
    status: {
      phase,
      startTime: started,
      conditions: [{ type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: started }],
    },
  };
}

function ask(
  pods: readonly Pod[],
  millis: readonly number[],
  target: number,
  settings = SETTINGS,
): ReturnType<typeof proposal> {
  const usages = new Map(
    millis.map((value, index) => [pods[index]?.metadata.name ?? '', { value, at: NOW, window: 15 * SECOND }]),
  );
  const question: Question = {
    pods,
    usages,
    resource: 'cpu',
    container: '',
    current: pods.length,
    target,
    asShare: true,
    now: NOW,
  };
  return proposal(question, settings);
}

// Cases of pkg/controller/podautoscaler/replica_calculator_test.go.
describe('the calculator', () => {
  const three = ['a', 'b', 'c'].map((name) => pod(name));

  it('follows the usage of the pods', () => {
    expect(ask(three, [300, 500, 700], 30)).toEqual({
      replicas: 5,
      average: 500,
      share: 50,
      arithmetic: { value: 50, target: 30, unit: 'percent', pods: 3, guessed: 0 },
    });
    expect(ask([...three, pod('d'), pod('e')], [100, 300, 500, 250, 250], 50).replicas).toBe(3);
  });

  it('ignores small differences', () => {
    expect(ask(three, [1010, 1030, 1020], 100).replicas).toBe(3);
    const strictAbove = { ...SETTINGS, tolerance: { up: 0.01, down: 0.5 } };
    expect(ask(three, [1010, 1030, 1020], 100, strictAbove).replicas).toBe(4);
    expect(ask(three, [600, 600, 600], 100, strictAbove).replicas).toBe(3);
  });

  it('assumes that pods without metrics change nothing', () => {
    expect(ask([...three, pod('d')], [1000, 190, 210], 100).replicas).toBe(3);
    expect(ask([pod('a'), pod('b')], [1000], 100).replicas).toBe(2);
  });

  it('counts pods that are not ready as idle when it adds pods', () => {
    const pods = [pod('a', { ready: false }), pod('b'), pod('c')];
    expect(ask(pods, [100, 500, 700], 30).replicas).toBe(4);
  });

  it('reports the numbers that it used, with its guesses', () => {
    const pods = [pod('a', { ready: false }), pod('b'), pod('c')];
    expect(ask(pods, [100, 500, 700], 30).arithmetic).toMatchObject({ value: 40, pods: 3, guessed: 1 });
    expect(ask(three, [1010, 1030, 1020], 100).arithmetic.kept).toBe('close');
    expect(ask([...three, pod('d'), pod('e')], [1200, 1200, 1200], 100).arithmetic.kept).toBe('uncertain');
  });

  it('needs the requests of all containers', () => {
    expect(() => ask([pod('a', { request: '' })], [100], 50)).toThrow(
      'missing request for cpu in container c of Pod a',
    );
  });
});

describe('the limits', () => {
  const autoscaler = (behavior?: object): HorizontalPodAutoscaler => ({
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'web' },
    spec: {
      scaleTargetRef: { kind: 'Deployment', name: 'web' },
      minReplicas: 2,
      maxReplicas: 20,
      ...(behavior === undefined ? {} : { behavior }),
    },
  });
  const none = (): History => ({ recommendations: [], changes: [] });
  const window = 5 * MINUTE;

  it('at most double the pods at once', () => {
    const result = limited(autoscaler(), none(), { current: 3, wanted: 15, now: NOW, window });
    expect([result.replicas, result.limited, result.limit[0]]).toEqual([6, true, 'ScaleUpLimit']);
  });

  it('keep the highest recommendation of the window', () => {
    const history = none();
    limited(autoscaler(), history, { current: 8, wanted: 8, now: NOW, window });
    const later = limited(autoscaler(), history, { current: 8, wanted: 3, now: NOW + MINUTE, window });
    expect([later.replicas, later.stable[0]]).toEqual([8, 'ScaleDownStabilized']);
    const last = limited(autoscaler(), history, { current: 8, wanted: 1, now: NOW + 7 * MINUTE, window });
    expect([last.replicas, last.limit[0]]).toEqual([2, 'TooFewReplicas']);
  });

  it('count earlier changes against a policy', () => {
    const slow = autoscaler({
      scaleUp: { selectPolicy: 'Max', policies: [{ type: 'Pods', value: 2, periodSeconds: 60 }] },
      scaleDown: { selectPolicy: 'Disabled', policies: [{ type: 'Percent', value: 50, periodSeconds: 60 }] },
    });
    const history = none();
    expect(limited(slow, history, { current: 4, wanted: 10, now: NOW, window }).replicas).toBe(6);
    noteChange(history, 2, NOW, slow);
    expect(limited(slow, history, { current: 6, wanted: 10, now: NOW + 30 * SECOND, window }).replicas).toBe(6);
    expect(limited(slow, history, { current: 6, wanted: 10, now: NOW + 70 * SECOND, window }).replicas).toBe(8);
    expect(limited(slow, none(), { current: 6, wanted: 2, now: NOW, window }).replicas).toBe(6);
  });

  it.each([
    ['Min', 10, 12, 9],
    ['Max', 10, 15, 8],
  ])('use the %s of several policies', (selectPolicy, current, most, least) => {
    const policies = [
      { type: 'Pods', value: 2, periodSeconds: 60 },
      { type: 'Percent', value: 50, periodSeconds: 60 },
    ];
    const down = [
      { type: 'Pods', value: 2, periodSeconds: 60 },
      { type: 'Percent', value: 10, periodSeconds: 60 },
    ];
    const both = autoscaler({
      scaleUp: { selectPolicy, policies },
      scaleDown: { selectPolicy, policies: down, stabilizationWindowSeconds: 0 },
    });
    const reach = (wanted: number): number => limited(both, none(), { current, wanted, now: NOW, window }).replicas;
    expect([reach(20), reach(2)]).toEqual([most, least]);
  });
});
