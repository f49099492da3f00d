// Decides whether a replay tells the story of its recording.
import { BUILD } from '../../sim/build.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { Story, StoryCommand, StoryNotice, Timeline } from '../../sim/session.ts';
import { withoutGeneratedEnds } from '../generated-names.ts';

/** Another build may start its timers at other moments. A node's lease (10 s) and its check (5 s) add up to this shift. */
export const MAX_SHIFT: Micros = 15 * SECOND;

/**
 * The notices that count, in words that need no recorded text. `%` stands for the subject, and only these subjects are compared. A
 * recording cannot have the kinds that came after it, so this list belongs to the format `kubarium/2`.
 */
export const STORY_NOTICES: ReadonlyMap<string, string> = new Map([
  ['address-assigned', 'the Service % got an external address'],
  ['autoscaled', 'the autoscaler % scaled its pods'],
  ['crash-loop', 'a pod of % crashed again and again'],
  ['disk-moved', 'a disk moved to another machine'],
  ['endpoint-left', 'the Service % lost an endpoint'],
  ['endpoints-back', 'the Service % had endpoints again'],
  ['job-complete', 'the Job % completed'],
  ['job-failed', 'the Job % failed'],
  ['leader-elected', 'etcd elected a leader'],
  ['no-endpoints', 'the Service % lost its last endpoint'],
  ['no-quorum', 'etcd lost its quorum'],
  ['node-not-ready', '% became NotReady'],
  ['node-ready', '% became Ready'],
  ['pod-evicted', 'a pod of % was evicted'],
  ['pod-lost', 'a pod was lost'],
  ['pod-replaced', 'a pod of % was replaced'],
  ['pod-unschedulable', 'a pod of % fitted on no node'],
  ['pods-ready', 'the pods of % became Ready'],
  ['pull-failed', 'the image of % could not be pulled'],
  ['rollout-done', '% finished a rollout'],
  ['rollout-stuck', 'the rollout of % passed its deadline'],
  ['visits-fail', 'visits began to fail'],
  ['visits-served', 'visitors were served again'],
]);

export interface Difference {
  readonly at: Micros;
  /** One sentence with the time. */
  readonly text: string;
}

export interface ReplayMatch {
  /**
   * `exact`: the same build has reached the same hash. `same`: the stories agree. `different`: they do not. `changed`: the same build has
   * reached another hash, and the story shows no difference. `unknown`: the recording has nothing to compare with.
   */
  readonly kind: 'exact' | 'same' | 'different' | 'changed' | 'unknown';
  readonly text: string;
  readonly difference?: Difference;
  /** An older release made the run, and nothing shows whether it still ends the same. */
  readonly isOld?: true;
}

/** `replayed`: the results of a replay up to the recording's end. */
export function judgeReplay(
  recording: Timeline,
  replayed: { readonly hash: string; readonly story: Story },
): ReplayMatch {
  const hasHash = recording.build === BUILD && recording.hash !== '';
  if (hasHash && recording.hash === replayed.hash)
    return { kind: 'exact', text: 'This is the recorded run, event for event.' };
  const difference = recording.story && firstDifference(recording.story, replayed.story);
  const origin = recording.build === BUILD ? '' : 'Another version of Kubarium has recorded this run. ';
  if (difference !== undefined)
    return { kind: 'different', text: `${origin}The replay differs. ${difference.text}`, difference };
  if (hasHash)
    return { kind: 'changed', text: 'The replay has other events than the recorded run. The recording was changed.' };
  if (recording.format === 'kubarium/1' && recording.story === undefined)
    return {
      kind: 'unknown',
      isOld: true,
      text: 'All inputs were replayed. An older release of Kubarium made this run and saved no results. The run may end differently now.',
    };
  if (recording.story === undefined)
    return {
      kind: 'unknown',
      text: 'All inputs were replayed. This recording contains no results to compare them with.',
    };
  const { until } = recording.story;
  const part = until + MAX_SHIFT < recording.until ? ` up to ${clock(until)}, where its recorded results end` : '';
  return { kind: 'same', text: `${origin}The replay tells the same story${part}.` };
}

/** Undefined: the stories agree. */
export function firstDifference(recorded: Story, replayed: Story): Difference | undefined {
  // A later entry may have its partner after the end.
  const end = Math.min(recorded.until, replayed.until) - MAX_SHIFT;
  const all = [
    ...commandDifferences(recorded.commands, replayed.commands, end),
    ...lonelyNotices(recorded.notices, replayed.notices, end).map(({ at, words }) =>
      differenceAt(at, `${words} in the recording, but not in this replay`),
    ),
    ...lonelyNotices(replayed.notices, recorded.notices, end).map(({ at, words }) =>
      differenceAt(at, `${words} in this replay, but not in the recording`),
    ),
  ];
  return all.sort((a, b) => a.at - b.at)[0];
}

function differenceAt(at: Micros, text: string): Difference {
  return { at, text: `At ${clock(at)}, ${text}.` };
}

/** The n-th end of a line belongs to its n-th end in the other story. */
function commandDifferences(
  recorded: readonly StoryCommand[],
  replayed: readonly StoryCommand[],
  end: Micros,
): Difference[] {
  const partners = grouped(replayed, ({ line }) => line);
  const found: Difference[] = [];
  for (const { at, line, status } of recorded) {
    const partner = partners.get(line)?.shift();
    const say = (time: Micros, text: string): number => found.push(differenceAt(time, `${quoted(line)} ${text}`));
    if (partner === undefined) {
      if (at <= end) say(at, `did not end; the recording has the status ${status}`);
    } else if (partner.at - at > MAX_SHIFT)
      say(at, `ended in the recording; in this replay it ended at ${clock(partner.at)}`);
    else if (partner.status !== status) say(partner.at, `ended with ${partner.status}; the recording has ${status}`);
    else if (at - partner.at > MAX_SHIFT) say(partner.at, `ended; in the recording it ended at ${clock(at)}`);
  }
  const extra = [...partners.values()].flat().filter(({ at }) => at <= end);
  return [
    ...found,
    ...extra.map(({ at, line, status }) =>
      differenceAt(at, `${quoted(line)} ended with ${status}; in the recording it did not end`),
    ),
  ];
}

/** The notices without a similar one nearby in the other story. Several may share a partner, because close notices merge. */
function lonelyNotices(
  notices: readonly StoryNotice[],
  others: readonly StoryNotice[],
  end: Micros,
): { readonly at: Micros; readonly words: string }[] {
  const partners = grouped(others, wordsOf);
  return notices
    .map((notice) => ({ at: notice.at, words: wordsOf(notice) }))
    .filter(({ at, words }) => words !== '' && at <= end)
    .filter(({ at, words }) => partners.get(words)?.some((other) => Math.abs(other.at - at) <= MAX_SHIFT) !== true);
}

/** Empty: the notice does not count. */
function wordsOf({ kind, about }: StoryNotice): string {
  return STORY_NOTICES.get(kind)?.replace('%', () => stableName(about)) ?? '';
}

/** `pods/shop/web-7957885594-bbm4t` gives `shop/web`. */
export function stableName(about: string): string {
  const parts = about.split('/');
  const name = parts.at(-1) ?? '';
  const stable = parts[0] === 'pods' || parts[0] === 'jobs' ? withoutGeneratedEnds(name) : name;
  const namespace = parts.length > 2 ? parts.at(-2) : undefined;
  return namespace === undefined || namespace === 'default' ? stable : `${namespace}/${stable}`;
}

function grouped<T>(items: readonly T[], keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

const MAX_QUOTED = 100;

function quoted(line: string): string {
  const short = line.split('\n', 1).join('').slice(0, MAX_QUOTED);
  return `\`${short}${short === line ? '' : ' …'}\``;
}

/** `0:42`, `1:02:07` */
function clock(at: Micros): string {
  const seconds = Math.floor(at / SECOND);
  const two = (n: number): string => String(Math.floor(n) % 60).padStart(2, '0');
  const start = seconds < 3_600 ? Math.floor(seconds / 60) : `${Math.floor(seconds / 3_600)}:${two(seconds / 60)}`;
  return `${start}:${two(seconds)}`;
}
