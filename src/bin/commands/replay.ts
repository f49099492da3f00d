import { readFileSync } from 'node:fs';
import { programs } from '../../cluster/programs.ts';
import { parseRecording } from '../../cluster/recording.ts';
import { replayRecording } from '../../cluster/replay.ts';
import { decodeText } from '../../lib/decode-text.ts';
import { createInThread } from '../../sim/placement/in-thread.ts';
import type { Placement } from '../../sim/placement/placement.ts';

/** Replays a saved run and prints its report. Returns false if the result differs. */
export async function replayFile(file: string, placement: Placement = createInThread(programs)): Promise<boolean> {
  const recording = parseRecording(decodeText(readFileSync(file)));
  const report = await replayRecording(recording, placement);
  console.log(JSON.stringify(report));
  if (report.verdict !== 'exact') console.error(report.message);
  return report.same !== false;
}
