// What Why? says about the end of a saved run, with the results of its replays.
import { parseTopology } from '../cluster/topology.ts';
import { restOf, sentences, type Headline } from '../explain/headline/headline.ts';
import { freshAt, headlineOf, problemOf } from '../explain/headline/index.ts';
import { searchOptionsOf, searchResultOf } from '../explain/proof/cause-search.ts';
import { effectOf } from '../explain/proof/effect-of.ts';
import { diffOf } from '../explain/proof/field-diff.ts';
import { changeReport } from '../explain/proof/field-report.ts';
import { goalOf } from '../explain/proof/goal-of.ts';
import { explain } from '../explain/questions/index.ts';
import type { Facts } from '../explain/questions/question.ts';
import { originText } from '../explain/questions/steps.ts';
import { checkClusterFits, createHeapCheck } from '../gateway/heap-limit.ts';
import { pathText } from '../lib/field-path.ts';
import { RunObserver } from '../observe/model/observer.ts';
import { findChange } from '../proof/fields/find-change.ts';
import { maxReplaysFor, type FieldSearch } from '../proof/fields/tested-change.ts';
import type { Progress } from '../proof/proof.ts';
import { prove } from '../proof/prove.ts';
import type { Replay } from '../proof/replay.ts';
import { TapedReplay } from '../proof/taped-replay.ts';
import { choicesFor } from '../recording/choices.ts';
import { parseRecording } from '../recording/recording.ts';
import { SECOND, type Micros } from '../sim/env.ts';
import type { TestedChange, WhyOptions, WhyReport } from './types.ts';

export type WhyStage = 'diagnosis' | 'cause' | 'change';

export interface ExplainOptions extends WhyOptions {
  /** Called for each virtual second that this thread replays. */
  readonly onReplay?: (stage: WhyStage, progress: Progress) => void;
  /** Gets the report so far, before each search. Later reports only add to it. */
  readonly onPartial?: (report: WhyReport) => void;
}

export async function explainRecording(text: string, options: ExplainOptions = {}): Promise<WhyReport> {
  const { signal, onProgress, onReplay, onPartial } = options;
  const recording = parseRecording(text);
  checkClusterFits(parseTopology(recording.topology));
  const { until } = recording;
  const inputs = recording.inputs.filter(({ at }) => at < until);
  const { seed, epoch, topology } = recording;
  const run = { seed, epoch, topology, inputs, choices: await choicesFor(recording) };
  const taped = new TapedReplay(run);
  const checkHeap = createHeapCheck();
  const tell = (stage: WhyStage, progress: Progress): void => {
    signal?.throwIfAborted();
    try {
      checkHeap();
    } catch {
      // The tape only saves time, so it makes room before the search gives up.
      taped.discard();
      checkHeap();
    }
    onReplay?.(stage, progress);
  };
  const observer = new RunObserver();
  await taped.record(until, observer.see.bind(observer), (now) =>
    tell('diagnosis', { run: 1, without: [], now, until }),
  );
  const { world, history } = observer;
  const facts = { world, history, epoch };
  const headline = headlineAt(facts, until);
  const summary = sentences(headline.says, restOf(headline, until));
  const report = {
    atSeconds: until / SECOND,
    healthy: !headline.bad,
    summary,
    explanation: [],
    search: null,
  };
  const target = headline.subject;
  const answer = headline.bad && target ? explain(facts, target) : undefined;
  const origin = headline.origin ?? (answer?.blame === 'evident' ? answer.origin : undefined);
  const causes = headline.bad && origin ? [{ action: originText(origin), proven: false }] : [];
  if (target === undefined || answer === undefined) return { ...report, causes };
  const { says, details = [], missing = [], suspects = [] } = answer;
  const blocked = missing.flatMap(({ does, blocker }) => (blocker ? `Blocked: ${does} (${blocker.text}).` : []));
  const effect = suspects.length > 0 ? (answer.effect ?? effectOf(world, history, target)) : undefined;
  const explanation = [says, ...(effect ? details.slice(0, -1) : details), ...blocked];
  const goal = goalOf(facts, target, answer);
  const ended = new AbortController();
  const { trialThreads } = await import('./why-threads.ts');
  const threads = trialThreads(AbortSignal.any([ended.signal, ...(signal ? [signal] : [])]));
  try {
    if (effect !== undefined) {
      onPartial?.({ ...report, explanation, causes });
      const proof = await prove(run, effect, {
        ...searchOptionsOf(effect, suspects),
        threads,
        unchanged: taped.replay,
        onProgress: (progress) => tell('cause', progress),
      });
      const { isProven, results } = searchResultOf(proof, suspects);
      const marked = suspects.filter((_, index) => isProven && results[index] === 'cause');
      causes.push(...marked.map((suspect) => ({ action: originText(suspect), proven: true })));
    }
    if (goal === undefined) return { ...report, explanation, causes };
    onPartial?.({ ...report, explanation, causes });
    const unchanged: Replay = (...watcher) => taped.replay(...watcher).finally(() => taped.discard());
    const search = await findChange(run, goal, {
      threads,
      unchanged,
      onProgress(progress) {
        tell('change', progress);
        onProgress?.({ replay: progress.run, maxReplays: maxReplaysFor(goal) });
      },
    });
    return { ...report, explanation, causes, search: testedChangeOf(search) };
  } finally {
    // Trials that nobody asked for must not keep the process alive.
    ended.abort();
  }
}

function headlineAt(facts: Facts, now: Micros): Headline {
  return problemOf({ ...facts, now, fresh: freshAt(1) }) ?? headlineOf({ ...facts, now, fresh: 0 });
}

function testedChangeOf(search: FieldSearch): TestedChange {
  const { says, notes } = changeReport(search);
  return {
    outcome: search.outcome,
    summary: says,
    notes,
    replays: search.replays,
    changes: search.changes.map((change) => ({
      ...change.object,
      action: change.action,
      field: pathText(change.edit.path),
      before: change.before,
      after: change.edit.value,
      ...(change.source?.line !== undefined && { file: change.source.file, line: change.source.line }),
      command: change.command,
      diff: diffOf(change)
        .map(({ sign, text }) => `${sign} ${text}\n`)
        .join(''),
    })),
  };
}
