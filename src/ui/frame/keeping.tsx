// Everything that keeps the user's work. It loads after the first picture.
import { Suspense, useEffect, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { parseInput } from '../../cli/terminal/messages.ts';
import type { Input } from '../../sim/session.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { BranchCard } from '../branches/branch-card.tsx';
import { BranchLayer } from '../branches/branch-layer.tsx';
import { useBranches } from '../branches/use-branches.ts';
import { DrillLayer } from '../drill/drill-layer.tsx';
import { useDrill } from '../drill/drill-store.ts';
import { declineOffer, startAutosave, useAutosave } from '../session/autosave.ts';
import { recordingOfAll } from '../session/branches/branch.ts';
import { continueRun } from '../session/continue-run.ts';
import { isLongBoot, optionsOfRecording } from '../session/options.ts';
import { usePage, useRun, useRunState, useTrace, useView } from '../session/use-run.ts';
import { DifferenceCard, InvitationCard } from '../share/replay-cards.tsx';
import app from '../widgets/app.module.css';
import { late } from '../widgets/boundary.tsx';
import { DropZone } from '../files/drop-zone.tsx';
import { FilesDialog } from '../files/files-dialog.tsx';
import type { Picked } from '../files/user-files.ts';
import { GradesCard } from '../homework/grades-card.tsx';
import { HandInCard, PlatformCard } from '../homework/platform-status.tsx';
import { MonkeyLayer } from '../monkey/monkey-layer.tsx';
import { RestCard } from '../rest/rest-card.tsx';
import css from '../widgets/keeping.module.css';
import { Notices } from '../widgets/notice-area.tsx';
import { DownloadConsent } from '../terminal/download-consent.tsx';
import { download } from '../base/save-file.ts';
import { useBookmark } from '../saved-work/bookmark.ts';
import { OfflineCard } from '../saved-work/offline-choice.tsx';
import { keepForOffline, useOffline } from '../saved-work/offline.ts';
import { askToPersist, PersistenceCard, watchWork } from '../saved-work/persistence.tsx';
import { SavedRunsDialog } from '../files/saved-runs-dialog.tsx';
import { downloadFiles, RunSummary } from '../saved-work/saved-work.tsx';
import { singleFile } from '../base/single-file.ts';
import { BootCard } from './boot-card.tsx';
import { CourseDialogs } from './course-dialogs.tsx';

const ShareDialog = late(async () => (await import('../share/share-dialog.tsx')).ShareDialog);

const giveToDrill = async (files: Promise<Picked[]>): Promise<void> =>
  (await import('../drill/drill-files.ts')).takeDrillFiles(files);

const MAIN = `${app.button} ${app.main}`;

export function Keeping(): ReactNode {
  const page = usePage();
  const run = useRun();
  const hasDrill = useDrill((drill) => drill.isOpen);
  const isGuest = page.isGuest === true;
  useEffect(() => (isGuest ? undefined : startAutosave(page)), [page, isGuest]);
  useEffect(() => watchWork(), []);
  const started = useStore(page.state, (state) => state.started);
  // The copy needs the processor, so it waits for the boot.
  useEffect(() => void (singleFile ?? started?.ready.then(keepForOffline)), [started]);
  const dialog = useView((view) => view.dialog);
  // The editor stores the draft of a lesson.
  useEffect(() => void (dialog === 'lesson-editor' && askToPersist()), [dialog]);
  const replaying = useRunState((state) => state.replaying && !state.isRestoring && state.failure === undefined);
  const hangs = useRunState((state) => state.hangs === true);
  useEffect(() => {
    const showsOffline = (state: string, before: string): void => {
      const { toast, set } = run.view.getState();
      if (state === 'whole' && before === 'loaded' && toast === undefined)
        set({ toast: { text: 'This browser has saved a copy of Kubarium for your next visit.', bad: false } });
    };
    return useOffline.subscribe(showsOffline);
  }, [run]);
  return (
    <>
      <Notices>
        <DownloadConsent />
        {!isGuest && <ContinueCard />}
        {!isGuest && <StorageCard />}
        <GradesCard />
        {!isGuest && dialog !== 'homework' && <PlatformCard />}
        {!isGuest && dialog !== 'homework' && <HandInCard />}
        <InvitationCard />
        <DifferenceCard />
        {hangs ? <HangCard /> : replaying && <ReplayCard />}
        {started && isLongBoot(run.options) && run.options.recording === undefined && <BootCard started={started} />}
        <BranchCard />
        <RestCard />
        <PersistenceCard />
        <OfflineCard />
      </Notices>
      <BranchLayer />
      <MonkeyLayer />
      <DropZone take={hasDrill ? giveToDrill : undefined} />
      <DrillLayer />
      {dialog === 'files' && <FilesDialog />}
      {dialog === 'saved' && <SavedRunsDialog />}
      <Suspense>{dialog === 'share' && <ShareDialog />}</Suspense>
      <CourseDialogs />
    </>
  );
}

/** The parts that an experiment needs too. Importing them one by one would split this chunk, and add requests to the opening. */
export function ExperimentKeeping({ isReady }: { readonly isReady: boolean }): ReactNode {
  useEffect(() => void (isReady && (singleFile ?? keepForOffline())), [isReady]);
  return (
    <>
      <DropZone take={undefined} />
      <CourseDialogs />
    </>
  );
}

function ContinueCard(): ReactNode {
  const page = usePage();
  const run = useRun();
  const offer = useAutosave((state) => state.offer);
  const lessonEpoch = useBookmark(({ epoch }) => epoch);
  if (offer === undefined) return null;
  const resume = (): void => {
    const { epoch, view } = typeof offer.recording === 'string' ? {} : offer.recording;
    // A lesson's cluster comes back with its lesson. The builder's recording restores its own.
    const needsLesson = epoch !== undefined && epoch === lessonEpoch && view?.['builderStart'] === undefined;
    if (!needsLesson) void continueRun(page, offer);
    else void import('../lessons/open-lesson.ts').then(({ openBookmark }) => openBookmark(page));
  };
  return (
    <section className={css.card} aria-label="Continue your last run?">
      <h2 role="status">Continue your last run?</h2>
      <p>
        <RunSummary saved={offer} />
      </p>
      <div className={css.buttons}>
        <button type="button" className={MAIN} onClick={resume}>
          Continue
        </button>
        <button type="button" className={app.button} onClick={declineOffer}>
          New cluster
        </button>
        <button type="button" className={app.button} onClick={() => run.view.getState().set({ dialog: 'saved' })}>
          Saved runs and their files
        </button>
      </div>
    </section>
  );
}

function StorageCard(): ReactNode {
  const { work, view } = useRun();
  const branches = useBranches().state;
  const problem = useAutosave((state) => state.problem);
  const isDismissed = useAutosave((state) => state.dismissed === state.problem);
  if (problem === undefined || isDismissed) return null;
  return (
    <section className={css.card} role="alert">
      <h2>Your work is not saved</h2>
      <p>{problem} Download your work before you leave this page.</p>
      <div className={css.buttons}>
        <button
          type="button"
          className={MAIN}
          onClick={() =>
            download('run.kubarium.json', JSON.stringify(recordingOfAll(branches.getState())), 'application/json')
          }
        >
          Download the run
        </button>
        <button type="button" className={app.button} onClick={() => downloadFiles(work.state.getState())}>
          Download the files
        </button>
        <button type="button" className={app.button} onClick={() => view.getState().set({ dialog: 'saved' })}>
          Saved runs
        </button>
        <button type="button" className={app.button} onClick={() => useAutosave.setState({ dismissed: problem })}>
          Close
        </button>
      </div>
    </section>
  );
}

function ReplayCard(): ReactNode {
  const { options, control } = useRun();
  const until = options.recording?.until ?? 0;
  const now = useTrace(({ live }) => Math.floor(live.status.now / 1_000_000) * 1_000_000);
  const running = useTrace(({ live }) => live.status.running);
  const endReplay = useRunState((state) => state.endReplay);
  return (
    <section className={`${css.card} ${css.replay}`} aria-label="Replay">
      <div className={css.buttons}>
        <span>
          Replay: {duration(now)} of {duration(until)}
        </span>
        <progress aria-label="progress of the replay" value={now} max={until} />
        <button type="button" className={app.button} disabled={!endReplay} onClick={() => void control.toggle()}>
          {running ? 'Pause the replay' : 'Resume the replay'}
        </button>
        <button type="button" className={app.button} disabled={!endReplay} onClick={endReplay}>
          End here
        </button>
      </div>
    </section>
  );
}

function HangCard(): ReactNode {
  const page = usePage();
  const { work, view } = useRun();
  const branches = useBranches();
  const before = work.beforeLastAction();
  const undo = (): void => {
    if (before === undefined) return;
    const note = 'Your run has resumed without its last input.';
    const earlier = { ...work.state.getState(), isOwn: work.isOwn, origin: work.origin, note };
    const recording = recordingOfAll(branches.state.getState(), before.recording) ?? before.recording;
    void page.open(optionsOfRecording(recording, page.hasGateway), earlier);
  };
  return (
    <section className={css.card} role="alert">
      <h2>The simulation is not responding</h2>
      <p>You can wait for it. Your files are safe.</p>
      {before !== undefined && (
        <p>
          The last input was: <code translate="no">{textOf(before.last).slice(0, 200)}</code>
        </p>
      )}
      <div className={css.buttons}>
        {before !== undefined && (
          <button type="button" className={MAIN} onClick={undo}>
            Continue without the last input
          </button>
        )}
        <button type="button" className={app.button} onClick={() => view.getState().set({ dialog: 'reset' })}>
          Start a new cluster
        </button>
      </div>
    </section>
  );
}

function textOf(input: Input): string {
  if (input.kind === 'fault') return `fault ${input.command}`;
  if (input.kind !== 'text') return input.kind;
  const typed = parseInput(input.text);
  return typed?.kind === 'line' ? typed.text : input.text;
}
