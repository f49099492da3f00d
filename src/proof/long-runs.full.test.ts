import { describe, expect, it } from 'vitest';
import { pathText } from '../lib/field-path.ts';
import { Cluster } from '../cluster/cluster.ts';
import { parseTopology } from '../cluster/topology.ts';
import { SECOND } from '../sim/env.ts';
import type { TraceEvent } from '../sim/trace.ts';
import { findChange, type FindOptions } from './fields/find-change.ts';
import { spareThreads } from './lookahead.ts';
import { prove } from './prove.ts';
import type { ProvedRun } from './replay.ts';
import { TapedReplay } from './taped-replay.ts';
import { runTrial, type ProofTrial } from './trial.ts';
import { typedRun } from './typed-run.testing.ts';

const POD = '/registry/pods/default/web';
const runPod = (spec: object): string => `kubectl run web --image=nginx --overrides='${JSON.stringify({ spec })}'`;
const NO_SUCH_NODE = { nodeSelector: { disk: 'ssd' } };
const HARMLESS = 'kubectl create configmap notes';
const ignore = (): void => undefined;

/** The search's result, and its replays in this thread. */
async function searched(run: ProvedRun, seconds: number, options: FindOptions = {}) {
  const replays: string[] = [];
  const search = await findChange(
    run,
    { kind: 'object', key: POD, at: seconds * SECOND },
    {
      ...options,
      onProgress({ now, isShortened, without }) {
        if (now === SECOND) replays.push([isShortened ? 'short' : 'full', ...without].join(' '));
      },
    },
  );
  return { search, replays, fields: search.changes.map(({ edit }) => pathText(edit.path)) };
}

describe('the replay for the diagnosis', () => {
  const run = typedRun({ 15: runPod(NO_SUCH_NODE), 17: 'kubectl exec web -- true' });

  it('is the recorded run, apart from the notes on what was written', async () => {
    const summaryOf = (events: readonly TraceEvent[]): string[] =>
      events.flatMap((event) => {
        if (event.kind === 'note' && event.note.type === 'client.write') return [];
        if (event.kind === 'cause' && event.action.by === 'input' && event.action.text.includes('"edits"')) return [];
        return `${event.at} ${event.source} ${event.kind === 'note' ? event.note.type : event.kind}`;
      });
    const [plain, taped]: [TraceEvent[], TraceEvent[]] = [[], []];
    const onTrace = (events: readonly TraceEvent[]) => plain.push(...events);
    await new Cluster({ ...run, topology: parseTopology(run.topology), onTrace }).runUntilTime(20 * SECOND);
    await new TapedReplay(run).record(20 * SECOND, (event) => taped.push(event), ignore);
    expect(summaryOf(taped)).toEqual(summaryOf(plain));
  });

  it('stands in for the unchanged run of both searches, and so does a new replay once it is discarded @sweep', async () => {
    const at = 20.5 * SECOND;
    const taped = new TapedReplay(run);
    await taped.record(at, ignore, ignore);
    const effect = { kind: 'symptom', key: POD, at } as const;
    const proof = await prove(run, effect, { among: [] });
    expect(proof.reference).toBeDefined();
    expect(await prove(run, effect, { among: [], unchanged: taped.replay })).toEqual(proof);
    const fromTape = await searched(run, 20.5, { unchanged: taped.replay });
    expect(fromTape.fields).toEqual(['spec.nodeSelector.disk']);
    taped.discard();
    expect(await searched(run, 20.5, { unchanged: taped.replay })).toEqual(fromTape);
  });
});

describe('a run with quiet gaps', () => {
  it('is replayed in full only as it is and with the change that worked without the gaps', async () => {
    const { search, replays } = await searched(typedRun({ 150: runPod(NO_SUCH_NODE) }), 170);
    expect(replays).toEqual([
      'full',
      'short',
      'short spec.nodeSelector',
      'short spec.nodeSelector.disk',
      'full spec.nodeSelector.disk',
    ]);
    expect(search).toMatchObject({ outcome: 'found', replays: 2 });
    expect(search.until).toBeGreaterThan(150 * SECOND);
  });

  it('gets the full search if the full run contradicts the hint, with any number of threads @sweep', async () => {
    // Without the gaps, the Pod doesn't live long enough to reach its deadline.
    const run = typedRun({ 15: runPod({ ...NO_SUCH_NODE, activeDeadlineSeconds: 150 }), 300: HARMLESS });
    const alone = await searched(run, 305);
    expect(alone.replays.filter((replay) => replay.startsWith('full'))[1]).toBe('full spec.nodeSelector.disk');
    expect(alone.fields.toSorted()).toEqual(['spec.activeDeadlineSeconds', 'spec.nodeSelector.disk']);

    const threads = spareThreads(3, (trial: ProofTrial) => runTrial(structuredClone(trial)));
    const shared = await searched(run, 305, { threads });
    expect(shared.search).toEqual(alone.search);
    expect(shared.replays.length).toBeLessThan(alone.replays.length);
  });

  it('gets the full search if the problem needs the gaps @sweep', async () => {
    const run = typedRun({ 15: runPod({ activeDeadlineSeconds: 260 }), 290: HARMLESS });
    const { fields, replays } = await searched(run, 295);
    expect(fields).toEqual(['spec.activeDeadlineSeconds']);
    expect(replays.filter((replay) => replay.startsWith('short'))).toEqual(['short']);
  });

  it("spends a proof's only full trial on the action that mattered without the gaps @sweep", async () => {
    const lines = { 15: runPod({}), 200: 'kubectl set image pod/web web=nginx:9.99', 300: HARMLESS };
    const among = [300, 200].map((second) => ({ at: second * SECOND, command: lines[second as 200] }));
    const proof = await prove(
      typedRun(lines),
      { kind: 'symptom', key: POD, at: 310 * SECOND },
      { among, maxTrials: 1 },
    );
    expect(proof.trials).toHaveLength(1);
    expect(proof.needed.map((position) => proof.actions[position]?.text)).toEqual([lines[200]]);
  });
});
