// Watch opens a run of the drill in a page of its own. The user's run, its branches and its lesson stay as they are.
import { freshAt, headlineOf } from '../../explain/headline/index.ts';
import type { Recording } from '../../sim/session.ts';
import { optionsOfRecording } from '../session/options.ts';
import { createPage, type Page } from '../session/page.ts';
import { showMoment } from '../share/moments.ts';
import { ask } from '../widgets/panes/ask.ts';
import { showGuest } from '../widgets/panes/guest.ts';
import { useDrill } from './drill-store.ts';
import { closeDrill } from './open-drill.ts';

interface Watched {
  readonly title: string;
  readonly text: string;
  readonly recording: Recording;
}

export async function watchRun(home: Page, { title, text, recording }: Watched): Promise<void> {
  const page = createPage(home.hub, undefined);
  const opening = page.open({ ...optionsOfRecording(recording, false), placement: 'in-thread', fixed: true });
  const { run } = page.state.getState();
  if (run === undefined) return;
  // A snapshot's answer is the panel beside its zones, which Why? would cover.
  const isSnapshot = recording.topology['snapshot'] !== undefined;
  run.view.getState().set({ mode: isSnapshot ? 'machines' : 'apps' });
  run.work.setUpUntil = (run.options.failedAt ?? 0) - 1;
  const hide = showGuest(home, page, closeDrill);
  const leave = (): void => {
    hide();
    useDrill.setState({ watched: undefined });
  };
  useDrill.setState({ watched: { title, text, leave } });
  if ((await opening) === undefined || run.state.getState().verdict === undefined) return;
  run.view.getState().set({ toast: undefined });
  showMoment(run, recording);
  if (isSnapshot) return;
  const { model, status } = run.trace.getState();
  const moment = { ...model, now: status.now, epoch: recording.epoch, fresh: freshAt(1) };
  const subject = run.view.getState().selected ?? headlineOf(moment).subject;
  if (subject !== undefined) ask(run, subject);
}
