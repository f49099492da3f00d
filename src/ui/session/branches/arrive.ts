import { parseInput } from '../../../cli/terminal/messages.ts';
import { judgeReplay } from '../../../observe/story/compare.ts';
import { LOOKAHEAD, type Micros } from '../../../sim/env.ts';
import type { Session } from '../../../sim/session.ts';
import { instant } from '../../../observe/selectors/time-text.ts';
import { TERMINAL } from '../../stores/trace-store.ts';
import { shown } from '../boot.ts';
import type { HubRun, Listener } from '../hub.ts';
import { tell } from '../messages.ts';
import type { Launch } from '../start-run.ts';
import type { BranchRun, Route } from './branch-run.ts';
import type { Replay } from './replay.ts';

/** Milliseconds between two looks at the replay's progress. */
const PROGRESS_EVERY = 200;

/** The replay runs without a trace until this time. Records need `LOOKAHEAD` to be complete, so it starts to observe before the cut. */
export function unobservedUntil({ cut, isPause }: Route): Micros {
  return isPause === true ? cut : Math.max(0, cut - 2 * LOOKAHEAD);
}

/** Lets a replay become the execution of a branch's run. */
export function launchOf(branch: BranchRun, replay: Replay): Launch {
  return {
    open(watch, report) {
      replay.listener = fromCut(branch.route, { watch, report });
      return replay.opened;
    },
    async arrive(opened) {
      const stop = showProgress(branch, opened.session);
      await travel(branch, replay, opened).finally(stop);
      handOver(branch);
      if (replay.differsAt !== undefined)
        tell(branch.run, `This replay differs from its original before ${instant(replay.differsAt)}. ${BUG}`, true);
      return true;
    },
  };
}

const BUG = 'This is a bug in Kubarium, and the history shown for this branch may be wrong.';

/** The run has the inputs and the records before the cut already. */
function fromCut({ cut, isPause }: Route, { watch, report }: Listener): Listener {
  return {
    watch: (batch, status) => watch(isPause === true ? batch : batch.filter(({ at }) => at >= cut), status),
    report: (news) => (news.input === undefined || news.input.at >= cut ? report(news) : undefined),
  };
}

async function travel({ run, route }: BranchRun, replay: Replay, opened: HubRun): Promise<void> {
  const { inputs, until } = route.recording;
  const { session } = opened;
  const marks = [...run.work.marks];
  await replay.extend(inputs);
  await Promise.all([replay.reach(unobservedUntil(route), marks), inBreaks(route.catchUp ?? [])]);
  await opened.observe();
  // After a pause, the hub keeps late records in their order.
  if (route.isPause === true) await session.pause();
  await replay.reach(until, marks);
  await shown(run.trace, until);
}

/** Milliseconds of work without a break. */
const BUDGET = 20;

async function inBreaks(work: Iterable<unknown>): Promise<void> {
  let started = -Infinity;
  for (const _ of work) {
    if (performance.now() - started < BUDGET) continue;
    await new Promise((resolve) => setTimeout(resolve));
    started = performance.now();
  }
}

function showProgress({ run, route }: BranchRun, session: Session): () => void {
  const look = async (): Promise<void> => {
    const { now, events } = await session.status();
    const { arriving } = run.state.getState();
    if (arriving?.until !== route.recording.until) clearInterval(timer);
    else run.state.setState({ arriving: { ...arriving, now, events } });
  };
  const timer = setInterval(() => void look(), PROGRESS_EVERY);
  return () => clearInterval(timer);
}

/** The terminals' requests that the inputs have not answered are the page's again. */
function handOver({ run, route }: BranchRun): void {
  if (route.isPause === true) return;
  run.work.handOver('exact');
  for (const input of route.recording.inputs) {
    const message = input.kind === 'text' && input.process === TERMINAL ? parseInput(input.text) : undefined;
    if (message?.kind === 'answer') run.terminals.wasAnswered(message.session, input.at);
  }
  run.terminals.playsRecording(false);
  if (route.recording.story === undefined) return;
  // The branch comes from a file, perhaps of another version.
  const { model, status } = run.trace.getState().live;
  run.state.setState({ verdict: judgeReplay(route.recording, { hash: status.hash, story: model.story.story() }) });
}
