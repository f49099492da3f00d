// What Why? says about the end of a saved run, with the results of its replays.
import { Cluster } from '../cluster/cluster.ts';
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
import { prove } from '../proof/prove.ts';
import type { ProvedRun } from '../proof/replay.ts';
import { choicesFor } from '../recording/choices.ts';
import { parseRecording } from '../recording/recording.ts';
import { SECOND, type Micros } from '../sim/env.ts';
import type { TestedChange, WhyOptions, WhyReport } from './types.ts';

export async function explainRecording(text: string, { signal, onProgress }: WhyOptions = {}): Promise<WhyReport> {
  const recording = parseRecording(text);
  checkClusterFits(parseTopology(recording.topology));
  const checkHeap = createHeapCheck();
  const check = (): void => {
    signal?.throwIfAborted();
    checkHeap();
  };
  const run = { ...recording, choices: await choicesFor(recording) };
  const facts = await observe(run, recording.until, check);
  const { world, history } = facts;
  const headline = headlineAt(facts, recording.until);
  const summary = sentences(headline.says, restOf(headline, recording.until));
  const report = {
    atSeconds: recording.until / SECOND,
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
  if (effect !== undefined) {
    const proof = await prove(run, effect, { ...searchOptionsOf(effect, suspects), onProgress: check });
    const { isProven, results } = searchResultOf(proof, suspects);
    const marked = suspects.filter((_, index) => isProven && results[index] === 'cause');
    causes.push(...marked.map((suspect) => ({ action: originText(suspect), proven: true })));
  }
  const goal = goalOf(facts, target, answer);
  const search =
    goal &&
    (await findChange(run, goal, ({ run: replay }) => {
      check();
      onProgress?.({ replay, maxReplays: maxReplaysFor(goal) });
    }));
  return { ...report, explanation, causes, search: search ? testedChangeOf(search) : null };
}

async function observe(run: ProvedRun, until: Micros, check: () => void): Promise<Facts> {
  const observer = new RunObserver();
  const topology = parseTopology(run.topology);
  const cluster = new Cluster({
    ...run,
    topology,
    onTrace: (events) => events.forEach((event) => observer.see(event)),
  });
  while (cluster.now < until) {
    await cluster.runUntilTime(Math.min(until, cluster.now + SECOND));
    check();
  }
  return { world: observer.world, history: observer.history, epoch: run.epoch };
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
