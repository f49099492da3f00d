import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { programs } from '../../cluster/programs.ts';
import { parseTopology } from '../../cluster/topology.ts';
import { checkClusterFits, createHeapCheck } from '../../gateway/heap-limit.ts';
import { parseRecording } from '../../recording/recording.ts';
import { replayRecording } from '../../recording/replay.ts';
import { decodeText } from '../../lib/decode-text.ts';
import { createInThread } from '../../sim/placement/in-thread.ts';
import type { Placement } from '../../sim/placement/placement.ts';

/** Replays a saved run and prints its report. Returns false if the result differs. `root`: the package's folder. */
export async function replayFile(
  file: string,
  placement: Placement = createInThread(programs),
  root = '.',
): Promise<boolean> {
  const recording = parseRecording(decodeText(readFileSync(file)));
  checkClusterFits(parseTopology(recording.topology));
  const report = await replayRecording(recording, placement, createHeapCheck());
  console.log(JSON.stringify(report));
  if (report.verdict !== 'exact') console.error(report.message);
  if (recording.format === 'kubarium/1') console.error(pathToFileURL(join(root, 'CHANGELOG.md')).href);
  return report.same !== false;
}
