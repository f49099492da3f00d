import { SECOND, type Micros, type Random } from '../../sim/env.ts';
import type { Input } from '../../sim/session.ts';

export function oneOf<T>(random: Random, choices: readonly T[], otherwise: T): T {
  return choices[random.below(choices.length)] ?? otherwise;
}

const message = (at: Micros, value: object): Input => ({
  at,
  kind: 'text',
  process: 'laptop/terminal',
  text: JSON.stringify(value),
});

export function opened(at: Micros, session: number): Input {
  return message(at, { session, kind: 'open' });
}

/** Interrupts the terminal's running command first. */
export function typed(at: Micros, session: number, text: string): Input[] {
  return [message(at, { session, kind: 'interrupt' }), message(at + 10_000, { session, kind: 'line', text })];
}

/** Saves the manifest with the editor and applies it. */
export function applied(at: Micros, session: number, name: string, ...objects: readonly object[]): Input[] {
  const text = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects });
  const file = { session, kind: 'file', path: `${name}.yaml`, text };
  return [message(at, file), ...typed(at + 20_000, session, `kubectl apply -f ${name}.yaml`)];
}

/** Somebody on the internet opens the address. */
export function visited(at: Micros, url: string): Input {
  return { at, kind: 'text', process: 'internet/internet', text: JSON.stringify({ url }) };
}

/** Random times from `from` to `until`, at least `least` and less than `most` apart. */
export function* timesOf(
  random: Random,
  from: Micros,
  until: Micros,
  least: Micros,
  most: Micros,
): Generator<Micros, void> {
  for (let at = from; at < until; at += least + random.below((most - least) / SECOND) * SECOND) yield at;
}

/** A Deployment whose name is the label `app` of its pods. */
export function deployment(name: string, pod: object, more: object = {}): object {
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      selector: { matchLabels: { app: name } },
      template: { metadata: { labels: { app: name } }, spec: pod },
      ...more,
    },
  };
}
