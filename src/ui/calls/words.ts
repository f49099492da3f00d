import { VISITORS, type Call, type Trouble } from '../../observe/model/call-graph.ts';
import { span } from '../../observe/selectors/time-text.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { symptomOf } from '../selectors/pod-status.ts';
import type { Arrow, Card } from './picture.ts';

/** `silent`: requests get no response at all. */
export type Look = 'idle' | 'served' | 'slow' | 'failed' | 'silent';

const TROUBLES: Readonly<Record<Trouble['kind'], { readonly look: Look; readonly text: string }>> = {
  status: { look: 'failed', text: 'fails' },
  refused: { look: 'failed', text: 'refused' },
  reset: { look: 'failed', text: 'reset' },
  timeout: { look: 'silent', text: 'times out' },
  waiting: { look: 'silent', text: 'no response' },
  blocked: { look: 'silent', text: 'policy blocks' },
  lookup: { look: 'silent', text: 'DNS fails' },
  slow: { look: 'slow', text: 'slow' },
};

/** From this share on, the label doesn't mention the requests that get through. */
const NEARLY_ALL = 0.9;

export function lookOf({ rate, trouble }: Call): Look {
  if (trouble !== undefined) return TROUBLES[trouble.kind].look;
  return rate === 0 ? 'idle' : 'served';
}

/** Few digits, because a measured rate wavers. */
const rateText = (rate: number): string => String(rate < 3 ? Math.max(0.1, Number(rate.toFixed(1))) : Math.round(rate));

const timeText = (time: Micros): string => (time < 1_000 ? '<1 ms' : span(time).replace('.0 ', ' '));

/** `503 after 2 s`, `times out`. An exercise doesn't say that a NetworkPolicy is the cause. */
function troubleText({ kind, status, noEndpoints, after = 0 }: Trouble, hidesCause: boolean): string {
  const isLate = after >= SECOND / 2;
  if (kind === 'status') return isLate ? `${status} after ${timeText(after)}` : `error ${status}`;
  if (kind === 'slow' && isLate) return `takes ${timeText(after)}`;
  if (noEndpoints && !hidesCause) return 'no endpoints';
  if (hidesCause && kind === 'lookup') return 'fails';
  return TROUBLES[hidesCause && kind === 'blocked' ? 'timeout' : kind].text;
}

const percent = (share: number): string => `${Math.max(1, Math.round(share * 100))}%`;
const shareText = ({ share }: Trouble): string | false => share < NEARLY_ALL && percent(share);

const joined = (parts: readonly (string | false | undefined)[], separator: string): string =>
  parts.filter(Boolean).join(separator);

/** The texts above and below the line. A fault's chip takes the place below it. */
export function labelOf({ from, rate, latency, trouble, split, urls, faults }: Arrow, hidesCause: boolean) {
  const perSecond = rate > 0 && `${rateText(rate)}/s`;
  const hasChip = faults.length > 0;
  if (trouble === undefined) {
    const above = perSecond ? joined([perSecond, latency !== undefined && timeText(latency)], ' · ') : 'idle';
    return { above, below: !hasChip && split !== undefined && `${percent(split)} of traffic` };
  }
  const what = troubleText(trouble, hidesCause);
  // The visitors' card has their share. This one would differ from it, because it includes the laptop's requests.
  const share = from === VISITORS ? shareText(trouble) && 'some' : shareText(trouble);
  if (share && urls !== undefined && !hasChip) return { above: what, below: urls };
  return hasChip ? { above: joined([share, what], ': ') } : { above: what, below: joined([share, perSecond], ' of ') };
}

/** `shop calls payments: 6 per second, 9 ms` */
export function arrowText({ caller, callee, from, rate, latency, trouble, urls }: Arrow, hidesCause: boolean): string {
  const facts = [
    rate === 0 ? 'no requests now' : `${rateText(rate)} per second`,
    rate > 0 && latency !== undefined && timeText(latency),
    trouble && joined([troubleText(trouble, hidesCause), urls ?? shareText(trouble)], ' for '),
  ];
  return `${caller} ${from === VISITORS ? 'call' : 'calls'} ${callee}: ${joined(facts, ', ')}`;
}

export interface State {
  readonly text: string;
  readonly isBad: boolean;
}

const FAILING = new Set(['crash', 'pull']);

/** What matters most about a card's Pods. The Ready count can be out of date, so an unreachable Pod comes before it. */
export function stateOf({ kind, row, pods, isMissing }: Card, hidesCause: boolean): State {
  if (isMissing) return { text: hidesCause ? '' : 'not found', isBad: true };
  if (kind === 'service') return { text: 'no Pods', isBad: true };
  if (row === undefined) return { text: '', isBad: false };
  const failing = pods.find(({ shape }) => FAILING.has(shape));
  if (failing) return { text: hidesCause ? symptomOf(failing.shape, failing.word) : failing.word, isBad: true };
  const lost = pods.filter(({ shape, endpoint }) => shape === 'unknown' || endpoint === 'dead').length;
  if (lost > 0) return { text: `${lost} of ${pods.length} down`, isBad: true };
  if (row.key === undefined) return { text: pods[0]?.word || 'Running', isBad: false };
  const serves = pods.some(({ shape }) => shape === 'running');
  return { text: row.state, isBad: row.bad || (row.wanted !== undefined && !serves) };
}
