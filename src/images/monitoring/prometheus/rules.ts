// Calculates rules and decides about alerts. Models rules/alerting.go and rules/recording.go.
import { SECOND, type Micros } from '../../../sim/env.ts';
import type { Task } from '../../../unix/task.ts';
import type { Rule, RuleGroup } from './configuration.ts';
import { numberText } from './exposition.ts';
import { labelsText, NAME, withoutName, type Labels } from './labels.ts';
import { evaluate } from './promql/evaluate.ts';
import { QueryError, type Sample } from './promql/values.ts';
import type { SeriesStore } from './series.ts';

export interface Alert {
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly activeAt: Micros;
  readonly state: 'pending' | 'firing';
  readonly value: number;
}

interface RuleState {
  readonly rule: Rule;
  alerts: ReadonlyMap<string, Alert>;
  /** They fired until the last evaluation. */
  ended: readonly Alert[];
  error: string;
  evaluatedAt: Micros | undefined;
}

export interface GroupState {
  readonly group: RuleGroup;
  readonly rules: readonly RuleState[];
}

const ALERTS = 'ALERTS';

/** Runs the rules of a group regularly until the returned function is called. `notify` gets their state each time. */
export function runRules(
  { env }: Task,
  store: SeriesStore,
  { group, rules }: GroupState,
  notify: (group: GroupState) => void,
): () => void {
  let stopped = false;
  env.spawn(async () => {
    while (!stopped) {
      const now = env.now();
      for (const state of rules) apply(state, store, now);
      notify({ group, rules });
      await env.sleep(group.interval);
    }
  });
  return () => {
    stopped = true;
  };
}

export function stateOf(group: RuleGroup): GroupState {
  return {
    group,
    rules: group.rules.map((rule) => ({ rule, alerts: new Map(), ended: [], error: '', evaluatedAt: undefined })),
  };
}

function apply(state: RuleState, store: SeriesStore, now: Micros): void {
  const { rule } = state;
  state.evaluatedAt = now;
  try {
    const value = evaluate(rule.expression, store, now);
    const samples =
      value.type === 'vector' ? value.samples : value.type === 'scalar' ? [{ labels: {}, value: value.value }] : [];
    state.error = '';
    if (rule.isAlert) alert(state, store, samples, now);
    else
      for (const sample of samples)
        store.append({ ...sample.labels, ...rule.labels, [NAME]: rule.name }, { at: now, value: sample.value });
  } catch (error) {
    if (!(error instanceof QueryError)) throw error;
    state.error = error.message;
  }
}

function alert(state: RuleState, store: SeriesStore, samples: readonly Sample[], now: Micros): void {
  const { rule, alerts: before } = state;
  const found = new Map<string, Alert>();
  for (const { labels: own, value } of samples) {
    const fill = (texts: Labels): Labels =>
      Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, expand(text, own, value)]));
    const labels = { ...withoutName(own), ...fill(rule.labels), alertname: rule.name };
    const key = labelsText(labels);
    const activeAt = before.get(key)?.activeAt ?? now;
    const isFiring = now - activeAt >= rule.wait;
    found.set(key, {
      labels,
      annotations: fill(rule.annotations),
      activeAt,
      state: isFiring ? 'firing' : 'pending',
      value,
    });
  }
  for (const [key, { labels, state: old }] of before)
    if (found.get(key)?.state !== old) store.end(seriesOf(labels, old), now);
  for (const { labels, state: is } of found.values()) store.append(seriesOf(labels, is), { at: now, value: 1 });
  state.ended = [...before].flatMap(([key, old]) => (found.has(key) || old.state === 'pending' ? [] : [old]));
  state.alerts = found;
}

const seriesOf = (labels: Labels, alertstate: string): Labels => ({ ...labels, [NAME]: ALERTS, alertstate });

/** `{{ $labels.instance }}`, `{{ $value }}`, `{{ humanize $value }}` and `{{ $value | humanize }}`. */
function expand(template: string, labels: Labels, value: number): string {
  return template.replace(
    /\{\{-?\s*(?:\w+\s+)?(?:\$labels\.(\w+)|\$value)\s*(?:\|\s*[^}]*)?-?\}\}/g,
    (all, label?: string) => {
      if (label !== undefined) return labels[label] ?? '';
      return numberText(all.includes('humanize') ? Number(value.toPrecision(4)) : value);
    },
  );
}

/** Seconds for the API. */
export const seconds = (time: Micros): number => time / SECOND;
