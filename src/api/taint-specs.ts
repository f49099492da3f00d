// Taints on a command line, as in `kubectl taint` and the kubelet's `--register-with-taints`.
import { labelValue, qualifiedName } from './names.ts';

export interface TaintSpec {
  readonly key: string;
  readonly value: string;
  /** '' in a removal means every effect. */
  readonly effect: string;
}

export class TaintError extends Error {}

/** Returns the taints to add and to remove. Throws TaintError. */
export function parseTaints(specs: readonly string[]): [TaintSpec[], TaintSpec[]] {
  const add: TaintSpec[] = [];
  const remove: TaintSpec[] = [];
  for (const spec of specs) {
    if (spec.endsWith('-')) {
      remove.push(parseSpec(spec.slice(0, -1)));
      continue;
    }
    const made = parseSpec(spec);
    if (made.effect === '') throw new TaintError(`invalid taint spec: ${spec}`);
    if (add.some(({ key, effect }) => key === made.key && effect === made.effect))
      throw new TaintError(
        `duplicated taints with the same key and effect: {${made.key} ${made.value} ${made.effect} <nil>}`,
      );
    add.push(made);
  }
  return [add, remove];
}

const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

/** Models util/taints parseTaint. */
function parseSpec(spec: string): TaintSpec {
  const parts = spec.split(':');
  const [pair = '', effect = ''] = parts;
  if (parts.length > 2) throw new TaintError(`invalid taint spec: ${spec}`);
  if (parts.length === 2 && !EFFECTS.includes(effect))
    throw new TaintError(`invalid taint effect: ${effect}, unsupported taint effect`);
  // Without an effect, the text is only a key.
  const [key = '', value = '', ...more] = parts.length === 1 ? [pair] : pair.split('=');
  if (more.length > 0) throw new TaintError(`invalid taint spec: ${spec}`);
  const problems = [...qualifiedName(key), ...labelValue(value)];
  if (problems.length > 0) throw new TaintError(`invalid taint spec: ${spec}, ${problems.join('; ')}`);
  return { key, value, effect };
}
