// Puts an experiment in front of the user's run, which is paused until they leave.
import { createElement, type ComponentType } from 'react';
import { create } from 'zustand';
import type { Play } from '../../course/experiment/play.ts';
import { withEditsEnded } from '../../course/experiment/what-if.ts';
import { must } from '../../lib/assert.ts';
import type { Recording } from '../../sim/session.ts';
import { closeDrill } from '../drill/open-drill.ts';
import { optionsOf, optionsOfRecording } from '../session/options.ts';
import { pauseRun, type Page } from '../session/page.ts';
import { Comparison, type ComparisonOptions } from './comparison.ts';
import { keepPlay } from './kept-play.ts';
import { shortFragment } from './link.ts';
import { ExperimentContext, type OpenExperiment } from './use-comparison.ts';

export interface OpeningOptions extends ComparisonOptions {
  /** The address that returns when the user leaves. Default: the present one. */
  readonly previousUrl?: string | undefined;
  /** The present address leads to this experiment. */
  readonly keepsAddress?: boolean;
  /** It gets no address, and a reload forgets it. */
  readonly isTransient?: boolean;
  /** Default: the whole page, with its bar. */
  readonly Frame?: ComponentType;
  /** Continues a column as an ordinary run. Default: it replaces the page's run. */
  readonly continueWith?: (recording: Recording, index: number) => void;
}

/** The experiment that the page shows. */
export const useOpenExperiment = create<OpenExperiment | undefined>()(() => undefined);

let closeOpen: (() => void) | undefined;
/** The address of the user's own run. One experiment can replace another without changing it. */
let homeUrl = '';

/** Closes the experiment, and leaves the page's run and address to the caller. */
export const closeExperiment = (): void => closeOpen?.();

export { newPlay } from './link.ts';

/** Throws if the experiment's file has a mistake. */
export async function openExperiment(home: Page, play: Play, options: OpeningOptions = {}): Promise<OpenExperiment> {
  const { previousUrl = location.href, continueWith = (recording: Recording) => continueAlone(home, recording) } =
    options;
  if (!/[#&]experiment=/.test(previousUrl)) homeUrl = previousUrl;
  const hash = options.keepsAddress ? location.hash : `#${shortFragment(play)}`;
  // The clusters boot while the screen's code loads.
  const comparison = new Comparison(must(home.hub), play, options);
  const Frame = options.Frame ?? (await import('../frame/experiment-page.tsx')).ExperimentPage;
  closeOpen?.();
  // A drill's replay is a guest, and the user returns to it.
  if (home.isGuest !== true) closeDrill();
  const resumeRun = pauseRun(home);
  const forget = options.isTransient ? undefined : keepPlay(comparison, hash);
  const close = (): void => {
    closeOpen = undefined;
    forget?.();
    unsubscribe();
    unwatch?.();
    comparison.close();
    home.state.setState({ screen: undefined });
    useOpenExperiment.setState(undefined, true);
  };
  // A dialog of the screen has opened an example or a lesson.
  const unsubscribe = home.state.subscribe((now, before) => now.opened !== before.opened && close());
  // The page shows why its hub has died.
  const unwatch = home.state
    .getState()
    .run?.state.subscribe((now, before) => now.failure !== before.failure && close());
  const open: OpenExperiment = {
    comparison,
    leave() {
      close();
      resumeRun();
      const { run } = home.state.getState();
      history.replaceState(null, '', (run && homeUrl) || '#seed=1');
      if (run === undefined) void home.open(optionsOf(1, {}, home.hasGateway));
    },
    openCluster(index) {
      const recording = comparison.state.getState().columns[index]?.run.work.recording();
      if (recording === undefined) return;
      close();
      continueWith(withEditsEnded(recording), index);
    },
  };
  const onNavigate = (): boolean => {
    const isLink = location.hash.includes('=');
    if (isLink) close();
    else open.leave();
    return isLink;
  };
  closeOpen = close;
  useOpenExperiment.setState(open, true);
  const View = () => createElement(ExperimentContext, { value: open }, createElement(Frame));
  home.state.setState({ screen: { View, onNavigate } });
  return open;
}

export function continueAlone(home: Page, recording: Recording): void {
  const note = 'This cluster now runs on its own.';
  void home.open(optionsOfRecording(recording, home.hasGateway), { files: new Map(), drafts: new Map(), note });
}
