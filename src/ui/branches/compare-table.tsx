import { useMemo, type ReactNode } from 'react';
import { SECOND } from '../../sim/env.ts';
import type { BranchId } from '../../sim/session.ts';
import { firstNoticed, measure, type Measures, type Recorded, type Span } from '../../observe/selectors/measures.ts';
import { duration, instant, thousands } from '../../observe/selectors/time-text.ts';
import css from './compare.module.css';

interface Row {
  readonly name: string;
  /** Less is better. */
  readonly value: (measures: Measures) => number;
  readonly text: (value: number, measures: Measures) => string;
}

const seconds = (time: number): string =>
  time === 0 ? '0 s' : time < 60 * SECOND ? `${(time / SECOND).toFixed(1)} s` : duration(time);

const ofVisits: Row['text'] = (count, { visits }) =>
  visits === 0 ? 'no requests' : `${thousands(count)} of ${thousands(visits)}`;

const ROWS: readonly Row[] = [
  { name: 'Failed requests', value: ({ failedVisits }) => failedVisits, text: ofVisits },
  { name: 'Slow requests', value: ({ slowVisits }) => slowVisits, text: ofVisits },
  { name: 'Time without an etcd leader', value: ({ leaderless }) => leaderless, text: seconds },
  {
    name: 'Pod-seconds not Ready',
    value: ({ podTimeNotReady }) => Math.round(podTimeNotReady / SECOND),
    text: thousands,
  },
  {
    name: 'Time to recovery',
    value: ({ wellAfter }) => wellAfter ?? Infinity,
    text: (time) => (time === Infinity ? 'not yet' : seconds(time)),
  },
  { name: 'Rejected writes', value: ({ refusedWrites }) => refusedWrites, text: thousands },
];

interface Props {
  readonly ids: readonly [BranchId, BranchId];
  readonly models: readonly [Recorded, Recorded];
  readonly span: Span;
}

export function CompareTable({ ids, models: [a, b], span }: Props): ReactNode {
  const both = useMemo(() => [measure(a, span), measure(b, span)], [a, b, span]);
  const noticed = useMemo(() => firstNoticed(a, b, span), [a, b, span]);
  const same = `Same until ${instant(span.from)}.`;
  if (span.from === span.until) return <p className={css.figures}>{same} One of the branches ends there.</p>;
  const visitors =
    noticed !== undefined
      ? `First difference that a visitor could notice: ${instant(noticed)}.`
      : both.some(({ visits }) => visits > 0)
        ? 'No request was fine in one branch but slow or failed in the other.'
        : 'There were no requests after that.';
  return (
    <div className={css.figures}>
      <table>
        <thead>
          <tr>
            <th scope="col">
              {duration(span.from)} to {duration(span.until)}
            </th>
            {ids.map((id) => (
              <th key={id} scope="col">
                {id}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {ROWS.map(({ name, value, text }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {both.map((own, i) => (
                <td key={ids[i]} data-worse={both.some((other) => value(other) < value(own))}>
                  {text(value(own), own)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        {same} {visitors}
      </p>
    </div>
  );
}
