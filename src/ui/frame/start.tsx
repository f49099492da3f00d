import '../base/tokens.css';
import '../base/base.css';
import { Fragment, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { insideOfAddress } from '../../observe/model/cutaways.ts';
import { exampleNamed, EXAMPLES, OPENING } from '../examples/examples.ts';
import { takeOffer } from '../session/gateway.ts';
import type { Hub } from '../session/hub.ts';
import { messageOf, tell } from '../session/messages.ts';
import { openExample } from '../examples/open-example.ts';
import { useMysteryVeil } from '../mystery/current.ts';
import { ownRun } from '../session/own-run.ts';
import { createPage, type Page } from '../session/page.ts';
import { isLoadError, reportUnexpected } from '../session/problems.ts';
import { PageContext, RunContext, useRunState } from '../session/use-run.ts';
import { Boundary, inCard, late } from '../widgets/boundary.tsx';
import { stayAboveKeyboard, stayInVisibleFrame } from '../widgets/panes/phone.ts';
import { PlainBrowser } from '../browser/slot.tsx';
import { App } from './app.tsx';
import { Pane } from './dock/pane.tsx';
import { Toast } from './notices.tsx';
import { renderPage } from '../widgets/render-page.tsx';
import { downloadRun, saveRun } from '../saved-work/rescue.ts';
import { optionsFromUrl } from '../share/share-link.ts';
import { classRole } from '../base/class-role.ts';
import { startTheme } from '../base/theme.ts';
import { singleFile } from '../base/single-file.ts';

/** Shows the page at once and lets the cluster boot behind it. */
export function startPage(hub: Hub | undefined): Page {
  startTheme();
  stayAboveKeyboard();
  stayInVisibleFrame();
  const page = createPage(hub, takeOffer());
  const root = document.getElementById('root');
  if (root !== null)
    renderPage(
      root,
      <Root page={page}>
        <App />
      </Root>,
      { download: () => downloadRun(page), save: () => saveRun(page) },
    );
  if (hub !== undefined) followAddress(page);
  else
    page.fail({
      title: "This browser doesn't support Web Workers",
      text: 'The cluster needs them to run. Open this page in a recent version of Firefox, Chrome, Edge or Safari.',
    });
  return page;
}

const TERMINAL = (
  <>
    <Pane area="terminal" hasEditor hasRecords={false} isPlain />
    <PlainBrowser />
    <Toast />
  </>
);

/** Gives `children` the page and its shown run. They mount again for each run and each branch. */
export function Root({ page, children }: { readonly page: Page; readonly children: ReactNode }): ReactNode {
  const shown = useStore(page.state, (state) => state.guest ?? page);
  const { run, opened, switched, screen: own } = useStore(shown.state);
  const screen = useStore(page.state, (state) => own ?? state.screen);
  useMysteryVeil(run);
  const content = run && <Fragment key={`${opened} ${switched} ${shown === page}`}>{children}</Fragment>;
  return (
    <PageContext value={shown}>
      <RunContext value={run}>
        {screen ? <screen.View terminal={TERMINAL}>{content}</screen.View> : content}
        {run && <MemoryNotice isOwnRun={shown === page} />}
      </RunContext>
    </PageContext>
  );
}

const MemoryDialog = late(async () => (await import('./memory-dialog.tsx')).MemoryDialog);

export function MemoryNotice({ isOwnRun }: { readonly isOwnRun: boolean }): ReactNode {
  const warning = useRunState((state) => state.memoryWarning);
  return (
    warning && (
      <Boundary part="The memory warning" frame={inCard}>
        <MemoryDialog warning={warning} isOwnRun={isOwnRun} />
      </Boundary>
    )
  );
}

/** A link that the user pastes into the address bar of this tab changes only the hash. */
function followAddress(page: Page): void {
  const open = (): Promise<void> => openAddress(page);
  const role = classRole();
  const contents = singleFile?.contents;
  if (contents)
    void import('../single-file/open-contents.ts').then(({ startWithContents }) =>
      startWithContents(page, contents, open),
    );
  else if (!role) void continueAfterReload(page).then((hasContinued) => (hasContinued ? undefined : open()));
  // Without the class's code, the page works alone.
  else void import('../class/start-class.tsx').then(({ startClass }) => startClass(page, role, open), open);
  addEventListener('hashchange', ({ oldURL }) => {
    if (page.state.getState().screen?.onNavigate(oldURL) === false) return;
    if (location.hash.includes('=')) void openAddress(page, oldURL);
  });
}

const wasReloaded = (): boolean =>
  performance.getEntriesByType('navigation').some((entry) => 'type' in entry && entry.type === 'reload');

/** These addresses bring their own work back. */
const KEEPS_ITS_WORK = /[#&](?:lesson|build|assignment|homework|exam|experiment|tour|drill)\b/;

async function continueAfterReload(page: Page): Promise<boolean> {
  if (!wasReloaded() || ownRun() === undefined || KEEPS_ITS_WORK.test(location.hash)) return false;
  // If its code doesn't load, the address opens as usual.
  return import('../session/continue-run.ts').then(({ continueOwnRun }) => continueOwnRun(page)).catch(() => false);
}

async function openAddress(page: Page, previousUrl?: string): Promise<void> {
  try {
    const words = new URLSearchParams(location.hash.slice(1));
    if (words.has('mystery')) return await (await import('../mystery/open-mystery.ts')).openMystery(page, words);
    if (words.has('exam'))
      return await (await import('../exam/open-exam.ts')).openExamAddress(page, words, previousUrl);
    if (words.has('experiment'))
      return await (await import('../experiment/link-opening.ts')).openExperimentAddress(page, words, previousUrl);
    const drill = words.get('drill');
    if (drill !== null) {
      void import('../drill/open-drill.ts').then(({ openDrillAddress }) => openDrillAddress(page, drill));
      // The rest of the address names the run behind the drill.
      if (page.state.getState().run !== undefined) return;
      words.delete('drill');
    }
    const inside = insideOfAddress(words);
    const showInside = (): void => inside && page.state.getState().run?.view.getState().set({ inside });
    words.delete('inside');
    // On its own, it opens the view of the cluster that is already running.
    if (inside && words.size === 0 && page.state.getState().run?.state.getState().session) return showInside();
    if (words.has('r') || words.has('run')) {
      await (await import('../share/open-shared.ts')).openLink(page, words);
      return showInside();
    }
    if (words.has('lesson') || words.has('lesson-text') || words.has('build'))
      return await (await import('../lessons/open-lesson.ts')).openLessonAddress(page, location.hash);
    if (words.has('assignment') || words.has('homework'))
      return await (await import('../homework/open-assignment.ts')).openHomeworkAddress(page, words);
    const options = optionsFromUrl(location.hash, page.hasGateway);
    if (words.has('tour')) {
      if (words.get('tour') !== 'architecture') throw new Error(`tour must be architecture: got ${words.get('tour')}`);
      const { useBookmark } = await import('../saved-work/bookmark.ts');
      // A link always starts at the first stop, because a teacher may be presenting it.
      const stop = previousUrl === undefined && wasReloaded() ? useBookmark.getState().tourStop : undefined;
      return await (await import('../tour/tour.ts')).openTour(page, options, stop);
    }
    const name = words.size === 0 ? OPENING.name : words.get('example');
    const example = name === null ? undefined : exampleNamed(name);
    if (name !== null && example === undefined)
      throw new Error(`example must be one of ${EXAMPLES.map((one) => one.name).join(', ')}: got ${name}`);
    const opening = example === undefined ? page.open(options) : openExample(page, options, example);
    showInside();
    await opening;
  } catch (error) {
    const { run } = page.state.getState();
    if (run?.state.getState().session !== undefined)
      return isLoadError(error) ? reportUnexpected(error) : tell(run, `The link is damaged. ${messageOf(error)}`, true);
    page.fail({
      title: 'The link is damaged',
      text: "This link doesn't point to a valid run. Ask the sender for a new link, or start a new run.",
      detail: messageOf(error),
    });
  }
}
