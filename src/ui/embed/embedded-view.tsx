import { useEffect, type ReactNode } from 'react';
import app from '../widgets/app.module.css';
import { Boundary, late } from '../widgets/boundary.tsx';
import { NoticeArea, Notices } from '../widgets/notice-area.tsx';
import keeping from '../widgets/keeping.module.css';
import { BrowserSlot, useBrowserAfterCommands } from '../browser/slot.tsx';
import { Toast } from '../frame/notices.tsx';
import { Transport } from '../frame/bar/transport.tsx';
import { Stage } from '../frame/stage.tsx';
import { EmbeddedToolbar } from '../frame/toolbar.tsx';
import { HeadlineBar } from '../headline/headline-bar.tsx';
import { Timeline } from '../timeline/timeline.tsx';
import { tell } from '../session/messages.ts';
import type { Run } from '../session/run.ts';
import { useRun, useRunState, useTrace, useView } from '../session/use-run.ts';
import { modeOfView } from '../share/embed-views.ts';
import { playThrough } from '../share/moments.ts';
import { DifferenceCard } from '../share/replay-cards.tsx';
import { DrillLayer } from '../drill/drill-layer.tsx';
import { MonkeyLayer } from '../monkey/monkey-layer.tsx';
import { useGuide } from '../stores/guide.ts';
import { useHasInspector } from '../widgets/panes/frame-store.ts';
import { fullPageOf, type Embedded } from './address.ts';
import css from './embed.module.css';

const Inspector = late(async () => (await import('../inspector/inspector.tsx')).Inspector);
const LessonParts = late(async () => (await import('./lesson-parts.tsx')).LessonParts);
const AnswerSheet = late(async () => (await import('./answer-sheet.tsx')).AnswerSheet);

interface Props {
  readonly embedded: Embedded;
  /** The recording has been replayed, or the example stands. */
  readonly isReady: boolean;
}

/** One view of a run, under a bar that moves its time. */
export function EmbeddedView({ embedded, isReady }: Props): ReactNode {
  const run = useRun();
  const hasLesson = useGuide((guide) => guide.isOpen);
  const hasSelection = useHasInspector();
  const wantsDiagram = useView((state) => state.large && state.diagram !== undefined);
  const view = wantsDiagram ? 'space-time' : (embedded.view ?? 'map');
  const showsMap = modeOfView(view) !== undefined;
  const hasStory = showsMap || view === 'lanes' || view === 'charts';
  const hasCharts = useView((state) => state.charts !== undefined);
  const hasBrowser = useHasBrowser(embedded, isReady, showsMap);
  const inspector = hasSelection && hasStory && (
    <Boundary part="The inspector" area="inspector">
      <Inspector isEmbedded />
    </Boundary>
  );
  // A recording brings its own view when it is ready.
  useEffect(() => chooseCharts(run, embedded), [run, embedded, isReady]);
  useEffect(() => chooseCutaway(run, embedded), [run, embedded, isReady]);
  useEffect(() => refuseDialogs(run), [run]);
  return (
    <div
      className={`${css.embed} ${hasLesson ? css.lesson : ''} ${inspector ? css.beside : ''}`}
      data-view={view}
      data-charts={hasCharts}
      data-browser={hasBrowser || undefined}
    >
      <Boundary part="The bar" area="bar">
        <Bar embedded={embedded} isReady={isReady} />
      </Boundary>
      {showsMap && <EmbeddedToolbar />}
      {showsMap && <Stage />}
      {(view === 'why' || view === 'space-time') && (
        <Boundary part="The answer" area="map">
          <AnswerSheet view={view} about={embedded.about} isReady={isReady} />
        </Boundary>
      )}
      <DrillLayer />
      <MonkeyLayer />
      {hasLesson && (
        <Boundary part="The lesson" area="lesson">
          <LessonParts />
        </Boundary>
      )}
      {hasBrowser && <BrowserSlot isPlain={!hasStory} />}
      {inspector}
      {hasStory && (
        <Boundary part="The story" area="story">
          <HeadlineBar />
        </Boundary>
      )}
      <Boundary part="The timeline" area="timeline">
        <Timeline lanes={view === 'lanes'} />
      </Boundary>
      <NoticeArea />
      <Notices>
        <DifferenceCard />
        <Failure />
      </Notices>
      <Toast />
    </div>
  );
}

/** The address wins over the source. Of the other views, only the pictures keep the source's charts. */
function chooseCharts(run: Run, { view = 'map', charts }: Embedded): void {
  const { charts: own, set } = run.view.getState();
  const kept = modeOfView(view) === undefined ? undefined : own;
  const words = charts ?? (view === 'charts' ? (own ?? 'on') : kept);
  set({ charts: words === 'off' ? undefined : words });
}

/** The address wins over the source, whose own choice applies only beside the map. */
function useHasBrowser({ browser }: Embedded, isReady: boolean, showsMap: boolean): boolean {
  const { set } = useRun().view.getState();
  useBrowserAfterCommands();
  useEffect(() => (browser === undefined ? undefined : set({ browser })), [set, browser, isReady]);
  return useView((view) => view.browser === true) && (browser ?? showsMap);
}

/** Leaves an open one alone, because the viewer may be stepping through it. */
function chooseCutaway({ view }: Run, { inside }: Embedded): void {
  if (inside && view.getState().inside?.view !== inside.view) view.getState().set({ inside });
}

export function refuseDialogs(run: Run): () => void {
  return run.view.subscribe(({ dialog, toast, set }) => {
    if (dialog === undefined || dialog === 'monkey') return;
    set({ dialog: undefined });
    if (toast?.bad !== true) tell(run, 'This only works on the full page. Use the link above to open it.');
  });
}

function Bar({ embedded: { title, source }, isReady }: Props): ReactNode {
  const run = useRun();
  const seconds = useTrace(({ live }) => (isReady ? 0 : Math.floor(live.status.now / 1_000_000)));
  const recording = source.kind === 'recording' ? source.recording : undefined;
  return (
    <header className={css.bar}>
      <h1 title={title}>{title}</h1>
      <Transport />
      {recording !== undefined && !isReady && (
        <progress aria-label="progress of the replay" value={seconds * 1_000_000} max={recording.until} />
      )}
      {recording !== undefined && isReady && (
        <button type="button" className={app.button} onClick={() => playThrough(run, recording)}>
          From the start
        </button>
      )}
      <a href={fullPageOf(location)} target="_blank" rel="noopener">
        Open the full page
      </a>
    </header>
  );
}

function Failure(): ReactNode {
  const failure = useRunState((state) => state.failure);
  if (failure === undefined) return null;
  return (
    <section className={keeping.card} role="alert">
      <h2>{failure.title}</h2>
      <p>{failure.detail ?? failure.text}</p>
    </section>
  );
}
