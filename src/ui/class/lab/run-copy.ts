// A student's run on its way to the teacher. It contains no name, and the lesson's text comes from the teacher's own lab.
import type { Lab } from '../../../class/lab.ts';
import { parseObject } from '../../../class/protocol.ts';
import { seal, unseal } from '../../../lib/sealed-text.ts';
import { MINUTE } from '../../../sim/env.ts';
import { recordingUntil } from '../../lessons/lesson-run.ts';
import { readPlace } from '../../lessons/place.ts';
import { Player } from '../../lessons/player.ts';
import { branchesOf } from '../../session/branches/branches.ts';
import { createPage, type Page } from '../../session/page.ts';
import { loadLesson } from './source.ts';

const MAX_UNPACKED_BYTES = 16_000_000;
/** Long enough for back-offs and evictions to show. More idle time would only slow the replay. */
const MAX_IDLE_TIME = 10 * MINUTE;

/** Undefined while the lesson is starting. */
export function packRun(player: Player, item: number): string | undefined {
  const [home, place] = [player.home, player.place()];
  if (home === undefined || place === undefined) return undefined;
  const { start, cursor, drafts, verdicts } = place;
  // Homework keeps the first answer to each question, which may be from before the lab.
  const guesses = [...place.guesses].map(([name, guess]) => [name, player.opening.homework ? null : guess]);
  const recording = recordingUntil(home.run, Math.min(home.now, place.recording.until + MAX_IDLE_TIME));
  return seal(JSON.stringify({ item, start, recording, cursor, guesses, drafts, verdicts }));
}

/** Replays the run as a guest page, which has neither autosave nor a gateway. */
export async function openRunCopy(page: Page, lab: Lab, data: string): Promise<void> {
  const fields = parseObject(unseal(data, { maxBytes: MAX_UNPACKED_BYTES })) ?? {};
  const place = readPlace(fields);
  if (place === undefined || typeof fields['item'] !== 'number') throw new Error('The run is damaged.');
  const opening = await loadLesson(lab, fields['item']);
  const guest = { ...createPage(page.hub, undefined), isGuest: true };
  branchesOf(guest);
  // Watching a drill opens a further guest.
  guest.state.subscribe((state) => page.state.setState({ guest: state.guest ?? guest }));
  new Player(
    guest,
    { ...opening, seed: place.recording.seed, isDraft: false, isShared: true, placement: 'in-thread' },
    { ...place, note: 'The copy is ready.' },
  );
}
