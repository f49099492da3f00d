import { BUILD } from '../sim/build.ts';
import { createSession } from '../sim/hub.ts';
import type { Placement } from '../sim/placement/placement.ts';
import type { Recording } from '../sim/session.ts';
import { choicesFor } from './choices.ts';
import { provisionRestored } from '../cluster/snapshot/restore.ts';
import { judgeReplay, type ReplayMatch } from '../observe/story/compare.ts';
import { StoryObserver } from '../observe/story/observer.ts';
import { parseTopology } from '../cluster/topology.ts';

export interface ReplayReport {
  readonly seed: number;
  readonly hash: string;
  readonly virtualSeconds: number;
  readonly events: number;
  readonly inputs: number;
  readonly placement: string;
  /** The replay has the recorded hash or, in another build, the recorded story. Null: the recording has no results. */
  readonly same: boolean | null;
  readonly verdict: ReplayMatch['kind'];
  /** The verdict in words. It names the first difference. */
  readonly message: string;
  /** The time of the first difference. */
  readonly differsAtSeconds?: number;
  readonly build: string;
}

/** Replays a recording up to its end. Throws if the run fails, or if `check` throws on the way. */
export async function replayRecording(
  recording: Recording,
  placement: Placement,
  check?: () => void,
): Promise<ReplayReport> {
  const { seed, topology, epoch, inputs, until } = recording;
  const choices = await choicesFor(recording);
  const machines = provisionRestored(parseTopology(topology), seed, epoch);
  const session = createSession({ seed, topology, epoch, inputs, choices, machines, placement, check });
  const observer = new StoryObserver();
  if (recording.story !== undefined) await session.observe(observer.see);
  await session.runUntil(until);
  const { now, hash, events, error } = await session.status();
  await session.stop();
  if (error !== undefined) throw new Error(error);
  const { kind, text, difference, isOld } = judgeReplay(recording, { hash, story: observer.story() });
  return {
    seed,
    hash,
    virtualSeconds: now / 1_000_000,
    events,
    inputs: inputs.length,
    placement: placement.name,
    same: kind === 'unknown' ? null : kind === 'exact' || kind === 'same',
    verdict: kind,
    message: isOld ? `${text} CHANGELOG.md lists what has changed.` : text,
    ...(difference === undefined ? {} : { differsAtSeconds: difference.at / 1_000_000 }),
    build: BUILD,
  };
}
