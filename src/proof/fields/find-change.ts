// Replays a run with changes to the fields that the user wrote, until one makes the goal work.
import type { FieldEdit } from '../../api/field-edit.ts';
import type { Event } from '../../api/types.gen.ts';
import { pathsIn, pathText, valueAt } from '../../lib/field-path.ts';
import { sortBy } from '../../lib/order.ts';
import type { GodView } from '../../observe/god-view.ts';
import { isSystem } from '../../observe/selectors/system-namespaces.ts';
import { objectOf } from '../../observe/store/stored.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { withoutGaps } from '../gaps.ts';
import { Lookahead, type SpareThreads } from '../lookahead.ts';
import type { Progress } from '../proof.ts';
import { replayOf, type ProvedRun, type Replay } from '../replay.ts';
import { candidatesIn, isValid, type Candidate } from './candidates.ts';
import { isWorking, sizeOf, type Goal } from './goal.ts';
import { involvedObjects, wordsOf } from './involved.ts';
import { isBlunt, safeguardOf } from './safeguards.ts';
import { searchFields, type Upcoming } from './search.ts';
import { sourceOf } from './source.ts';
import { maxReplaysFor, withEditsInput, type FieldChange, type FieldSearch, type ObjectName } from './tested-change.ts';
import { judge, MAX_START, tryEdits, watchGoal, type EditTrial, type Verdict } from './trial.ts';
import { Written, type WrittenObject } from './written.ts';

const MIN_HOLD = 10 * SECOND;

export interface FindOptions {
  readonly onProgress?: ((progress: Progress) => void) | undefined;
  /** Stands in for the replay of the unchanged run, unless that has inputs after the goal's time. */
  readonly unchanged?: Replay;
  readonly threads?: SpareThreads<EditTrial> | undefined;
}

export async function findChange(whole: ProvedRun, goal: Goal, options: FindOptions = {}): Promise<FieldSearch> {
  const run = { ...whole, inputs: whole.inputs.filter(({ at }) => at <= goal.at) };
  const isWhole = run.inputs.length === whole.inputs.length;
  const trials = new FieldTrials(run, goal, maxReplaysFor(goal), options);
  const { view, recovers } = await trials.runUnchanged(isWhole ? options.unchanged : undefined);
  const { kind = '', metadata } = objectOf(view.objects.get('key' in goal ? goal.key : ''));
  const subject = metadata && nameOf({ kind, name: metadata.name ?? '', namespace: metadata.namespace });
  const candidates = recovers ? [] : rankedCandidates(trials.written, view, goal);
  const hint = candidates.length > 0 ? await findHint(run, goal, trials.from, candidates, options) : undefined;
  const found = hint && (await trials.confirms(hint)) ? hint : await searchFields(candidates, trials);
  const { metSince = 0, view: after } = trials.confirmed ?? { view };
  const cured = [...trials.written.objects.values()].filter(
    ({ key }) => !('key' in goal && goal.key === key) && !isWorking(view, key) && isWorking(after, key),
  );
  const unsolved = trials.isExhausted ? 'limit' : 'none';
  return {
    goal,
    subject,
    outcome: (found && 'found') ?? (recovers ? 'recovers' : unsolved),
    changes: found?.map(changeOf) ?? [],
    took: Math.max(0, metSince - Math.max(0, ...(found ?? []).map(({ write }) => write.at))),
    until: metSince,
    cured: cured.map(nameOf),
    replays: trials.replays,
    tried: [...trials.tried].map(([object, paths]) => ({ ...nameOf(object), fields: paths.size })),
  };
}

/** Searches the run without its quiet gaps. Undefined: it has too few, the problem needs them, or no change works there. */
async function findHint(
  run: ProvedRun,
  goal: Goal,
  lastChange: Micros,
  candidates: readonly Candidate[],
  { onProgress, threads }: FindOptions,
): Promise<Candidate[] | undefined> {
  const short = withoutGaps(run, goal.at, lastChange + MAX_START);
  if (short === undefined) return undefined;
  const shortGoal = { ...goal, at: short.end };
  // Together they cost about one full replay, unless the full search would get more trials than that.
  const affordable = Math.min(maxReplaysFor(shortGoal), Math.floor(goal.at / short.end));
  const trials = new FieldTrials(short.run, shortGoal, Math.max(affordable, maxReplaysFor(goal)), {
    threads,
    onProgress: (progress) => onProgress?.({ ...progress, run: 1, isShortened: true }),
  });
  if ((await trials.runUnchanged()).recovers) return undefined;
  return searchFields(candidates, { isBlunt, works: trials.works.bind(trials), confirms: async () => true });
}

const nameOf = ({ kind, name, namespace }: ObjectName): ObjectName => ({ kind, name, namespace });

const editOf = ({ object, path, value, write }: Candidate): FieldEdit => ({
  object: object.url,
  first: write.ordinal,
  last: object.last,
  path,
  value,
});

const idOf = (changes: readonly Candidate[]): string =>
  changes
    .map((change) => JSON.stringify(editOf(change)))
    .sort()
    .join();

function changeOf(candidate: Candidate): FieldChange {
  const { action, object, path, write } = candidate;
  return {
    action,
    object: nameOf(object),
    edit: editOf(candidate),
    before: path.length === 0 ? undefined : (valueAt(write.sent, path) ?? valueAt(object.value, path)),
    command: write.line,
    at: write.at,
    source: sourceOf(candidate),
    safeguard: safeguardOf(candidate),
  };
}

/** Fields that the errors mention come first. The order changes only how soon the search ends, and which change it finds first. */
function rankedCandidates(written: Written, view: GodView, goal: Goal): Candidate[] {
  const warnings = view.list<Event>('/registry/events/').filter(({ type }) => type === 'Warning');
  const containers = [...view.containers.values()].filter(({ pod }) => !isSystem(pod.split('/')[0] ?? ''));
  const texts = [
    JSON.stringify(goal),
    ...warnings.flatMap(({ message = '', metadata }) => (isSystem(metadata.namespace ?? '') ? [] : message)),
    ...containers.flatMap(({ node, id, state }) => (state === 'exited' && written.logs.get(`${node}/${id}`)) || []),
  ];
  const evidence = new Set(wordsOf(texts.join(' ')));
  const isMentioned = ({ object, path }: Candidate): boolean => {
    const field = valueAt(object.value, path);
    const words = [[], ...pathsIn(field)].flatMap((rest) => [
      pathText([...path, ...rest].slice(-1)),
      valueAt(field, rest),
    ]);
    return words.some(
      (word) => typeof word === 'string' && wordsOf(word).some((each) => each.length > 3 && evidence.has(each)),
    );
  };
  const objects = involvedObjects([...written.objects.values()], view, goal, evidence);
  const around = { cluster: view, openPorts: written.openPorts, unknownNames: written.unknownNames };
  const candidates = objects.flatMap((object) => candidatesIn(object, around));
  return sortBy(
    candidates.map((candidate) => ({ ...candidate, isMentioned: isMentioned(candidate) })),
    (candidate) => (candidate.isMentioned ? 0 : 1),
  );
}

class FieldTrials {
  readonly written = new Written();
  readonly tried = new Map<WrittenObject, Set<string>>();
  readonly isBlunt = isBlunt;
  replays = 0;
  isExhausted = false;
  confirmed: Verdict | undefined;
  /** The user's last change or request. */
  from: Micros = 0;
  readonly #run: ProvedRun;
  readonly #goal: Goal;
  readonly #maxReplays: number;
  readonly #onProgress: FindOptions['onProgress'];
  readonly #lookahead: Lookahead<EditTrial, boolean>;
  readonly #results = new Map<string, boolean>();
  /** The changes that the whole run didn't confirm. */
  readonly #rejected = new Set<string>();
  /** The goal must be met for longer than it ever was in the unchanged run, and for longer than a container lasted there. */
  #hold: Micros = MIN_HOLD;
  #unchanged: Verdict | undefined;

  constructor(run: ProvedRun, goal: Goal, maxReplays: number, { onProgress, threads }: FindOptions) {
    this.#run = run;
    this.#goal = goal;
    this.#maxReplays = maxReplays;
    this.#onProgress = onProgress;
    this.#lookahead = new Lookahead(tryEdits, threads);
  }

  /** It goes on for as long as a trial could, because the problem may only be a slow start. */
  async runUnchanged(replay = replayOf(withEditsInput(this.#run, []))): Promise<{ view: GodView; recovers: boolean }> {
    const { at } = this.#goal;
    const onSecond = this.#startReplay([], at + MAX_START);
    this.#unchanged = await watchGoal(replay, this.#goal, [this.written], (now, probe) => {
      onSecond(now);
      this.from = Math.max(Math.min(this.written.changedAt, at), probe.requestedAt);
      const longest = Math.max(0, ...probe.spans.map(({ from, to }) => to - Math.max(from, this.from)));
      const firstRestart = probe.restartTimes.find((time) => time > this.from) ?? this.from;
      this.#hold = MIN_HOLD + 1.25 * Math.max(longest, firstRestart - this.from);
      if (now < Math.max(at, this.from + MAX_START)) return undefined;
      if (probe.metSince === undefined) return false;
      return now - Math.max(probe.metSince, at) >= this.#hold + MAX_START || undefined;
    });
    return { view: this.#unchanged.view, recovers: this.#unchanged.metSince !== undefined };
  }

  async works(changes: readonly Candidate[], upcoming: Upcoming = async () => []): Promise<boolean> {
    const id = idOf(changes);
    const known = this.#results.get(id);
    if (known !== undefined || !isValid(changes)) return known ?? false;
    // The last replay is kept for the confirmation.
    this.isExhausted ||= this.replays >= this.#maxReplays - 1;
    if (this.isExhausted) return false;
    const onSecond = this.#startReplay(changes, this.from + MAX_START);
    const isNew = (group: readonly Candidate[]): boolean =>
      group.length > 0 && idOf(group) !== id && !this.#results.has(idOf(group)) && isValid(group);
    const next = async (): Promise<EditTrial[]> => {
      const groups = (await upcoming()).filter(isNew);
      return groups.slice(0, this.#maxReplays - 1 - this.replays).map((group) => this.#trialOf(group));
    };
    const works = await this.#lookahead.run(this.#trialOf(changes), next, onSecond);
    this.#results.set(id, works);
    return works;
  }

  /** The goal holds to the end of the run, nothing that worked has broken or shrunk, and no failing call was just left out. */
  async confirms(changes: readonly Candidate[]): Promise<boolean> {
    const { view: before, callers: earlier } = this.#unchanged ?? {};
    if (before === undefined || this.replays >= this.#maxReplays || this.#rejected.has(idOf(changes))) return false;
    const end = Math.max(this.#goal.at, this.from + MAX_START);
    const verdict = await judge(this.#trialOf(changes), end, this.#startReplay(changes, end));
    const { view, metSince, callers } = verdict;
    const stillCalls = ({ key }: WrittenObject): boolean => !earlier?.failed.has(key) || callers?.all.has(key) === true;
    const isIntact = (object: WrittenObject): boolean =>
      changes.some((change) => change.object === object && change.path.length === 0) ||
      !isWorking(before, object.key) ||
      isWorking(view, object.key);
    const keepsSize = !('key' in this.#goal) || sizeOf(view, this.#goal.key) >= sizeOf(before, this.#goal.key);
    const objects = [...this.written.objects.values()];
    if (metSince !== undefined && keepsSize && objects.every(isIntact) && objects.every(stillCalls))
      this.confirmed = verdict;
    else this.#rejected.add(idOf(changes));
    return this.confirmed === verdict;
  }

  #trialOf(changes: readonly Candidate[]): EditTrial {
    return { run: this.#run, goal: this.#goal, edits: changes.map(editOf), from: this.from, hold: this.#hold };
  }

  /** Counts a replay, and returns the listener for its virtual seconds. */
  #startReplay(changes: readonly Candidate[], until: Micros): (now: Micros) => void {
    for (const { object, path } of changes) this.tried.set(object, new Set(this.tried.get(object)).add(pathText(path)));
    const without = changes.map(({ path, object }) => pathText(path) || object.name);
    const head = { run: ++this.replays, without, until };
    return (now) => this.#onProgress?.({ ...head, now });
  }
}
