import type { ReactNode } from 'react';
import { create } from 'zustand';
import { renderPage } from '../widgets/render-page.tsx';
import { downloadRun } from '../saved-work/rescue.ts';
import { optionsFromUrl } from '../share/share-link.ts';
import { Root } from '../frame/start.tsx';
import { connectHub, workersSupported } from '../session/connect.ts';
import { messageOf } from '../session/messages.ts';
import { openExample } from '../examples/open-example.ts';
import { optionsOfRecording } from '../session/options.ts';
import { createPage, type Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import { modeOfView } from '../share/embed-views.ts';
import { showMoment } from '../share/moments.ts';
import { parseView } from '../share/shared-view.ts';
import type { Embedded, Source } from './address.ts';
import { EmbeddedView } from './embedded-view.tsx';
import { obeyParent } from './remote-control.ts';

const useReady = create<boolean>()(() => false);

/** The page gets no offer of a gateway. Autosave and the offline copy belong to the full page, so they never start. */
export function startEmbed(root: HTMLElement, embedded: Embedded): void {
  if (!workersSupported())
    throw new Error(
      "This browser doesn't support Web Workers. Use a recent version of Firefox, Chrome, Edge or Safari.",
    );
  const hub = connectHub((failure) => page.fail(failure));
  const whole = createPage(hub, undefined);
  // One thread needs no shared memory, and leaves room for the other frames of a deck.
  const page: Page = Object.assign(whole, { open: inOneThread(whole.open) });
  const { source } = embedded;
  const ownRun = (): Run | undefined => page.state.getState().run;
  const starting =
    source.kind === 'experiment'
      ? import('./embedded-experiment.tsx').then((code) => code.openEmbeddedExperiment(page, source.play))
      : open(page, source, embedded).then(() => ownRun);
  const opening = starting.catch((error: unknown) => {
    page.fail({ title: 'This frame could not be opened', text: messageOf(error) });
    return ownRun;
  });
  void opening.then(() => useReady.setState(true, true));
  obeyParent(opening);
  renderPage(
    root,
    <Root page={page}>
      <Frame embedded={embedded} />
    </Root>,
    { download: () => downloadRun(page) },
  );
}

function inOneThread(open: Page['open']): Page['open'] {
  return (options, ...rest) => open({ ...options, placement: 'in-thread' }, ...rest);
}

async function open(
  page: Page,
  source: Exclude<Source, { kind: 'experiment' }>,
  { view, browser }: Embedded,
): Promise<void> {
  if (source.kind === 'lesson')
    return (await import('../lessons/open-lesson.ts')).openLessonAddress(page, location.hash);
  const chosen = modeOfView(view);
  if (source.kind === 'empty') {
    const run = await page.open(optionsFromUrl(location.hash, false));
    return run?.view.getState().set({ mode: chosen ?? 'machines' });
  }
  if (source.kind === 'example')
    return openExample(page, optionsFromUrl(location.hash, false), {
      ...source.example,
      mode: chosen ?? source.example.mode,
      // Existing slides have no room for it.
      opensBrowser: browser === true,
    });
  const { recording } = source;
  const mode = chosen ?? parseView(recording.view).mode ?? 'machines';
  const opening = page.open(optionsOfRecording(recording, false));
  page.state.getState().run?.view.getState().set({ mode });
  const run = await opening;
  if (run === undefined) return;
  // The audience hears only of a difference.
  run.view.getState().set({ toast: undefined });
  showMoment(run, recording);
  const { inside } = run.view.getState();
  // Beside a picture, the selection would open the inspector.
  run.view.getState().set(view === 'why' || view === 'space-time' ? {} : { mode, inside, selected: undefined });
}

function Frame({ embedded }: { readonly embedded: Embedded }): ReactNode {
  return <EmbeddedView embedded={embedded} isReady={useReady()} />;
}
