// Replays recorded sessions with this repository's kubectl on a whole cluster. src/verification/kubectl replays them with the real kubectl.
import { beforeAll, describe, expect, it } from 'vitest';
import type { ServedKinds } from '../../api/golden-kinds.testing.ts';
import { programs } from '../../cluster/programs.ts';
import { TOPOLOGY, withMachines } from './golden-cluster.testing.ts';
import { kindsOf, Replay, replayStory } from '../../cluster/golden-replay.testing.ts';
import { STORIES } from './golden-score.testing.ts';

/** All sessions share one cluster, as in the recording. */
describe('kubectl', () => {
  const replay = new Replay(TOPOLOGY, withMachines(programs));
  let kinds: ServedKinds;

  beforeAll(async () => {
    expect(await replay.cluster.boot()).toBe(true);
    kinds = await kindsOf(replay);
  }, 120_000);

  it.each(STORIES)('answers as recorded: %s', (name) => replayStory(replay, kinds, name));
});
