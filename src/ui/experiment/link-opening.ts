// Opens the experiment of an address or a file.
import type { Page } from '../session/page.ts';
import type { Comparison } from './comparison.ts';
import { keptPlay } from './kept-play.ts';
import { playInAddress, playInText, type SharedPlay } from './link.ts';
import { openExperiment, type OpeningOptions } from './open-experiment.ts';

const REVISED =
  "This experiment has been revised since the link was made, so your numbers may differ from the sender's.";

/** Without `previousUrl`, the page has just loaded. Throws if the address is invalid. */
export async function openExperimentAddress(home: Page, words: URLSearchParams, previousUrl?: string): Promise<void> {
  const kept = previousUrl === undefined ? keptPlay() : undefined;
  const play = await (kept === undefined ? playInAddress(words) : playInText(kept.text));
  const comparison = await openSharedPlay(home, play, { previousUrl: previousUrl ?? '', keepsAddress: true });
  comparison.predict(kept?.guess);
}

/** Throws if the text is invalid. */
export async function openPlayText(home: Page, text: string): Promise<void> {
  await openSharedPlay(home, await playInText(text));
}

export async function openSharedPlay(home: Page, shared: SharedPlay, options?: OpeningOptions): Promise<Comparison> {
  const { moment, isRevised, ...play } = shared;
  const { comparison } = await openExperiment(home, play, options);
  void comparison.settled().then(() => {
    const { controls, start } = comparison.state.getState();
    if (moment !== undefined) controls?.playhead.lookAt(start + moment);
    if (isRevised) comparison.view.getState().set({ toast: { text: REVISED, bad: true } });
  });
  return comparison;
}
