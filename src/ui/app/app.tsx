import { lazy, Suspense, type CSSProperties, type ReactNode } from 'react';
import { Bar } from '../panels/bar/bar.tsx';
import { Dock } from '../panels/dock/dock.tsx';
import { FollowSteps } from '../panels/follow/follow.tsx';
import { Palette } from '../panels/palette/palette.tsx';
import { Stage } from '../panels/stage/stage.tsx';
import { Timeline } from '../panels/timeline/timeline.tsx';
import { useRunState, useTrace, useView } from '../session/use-run.ts';
import { useGuide } from '../stores/guide.ts';
import { isPast } from '../stores/trace-store.ts';
import { targetName } from '../stores/view-store.ts';
import css from './app.module.css';
import { hasLanes, PANELS, type Frame } from './frame/frame.ts';
import { useFrame } from './frame/frame-store.ts';
import { PanelBox } from './frame/panel-box.tsx';
import { BootNote, FailureCard, Toast } from './notices.tsx';
import { Dialogs } from './dialogs.tsx';
import { DownloadConsent } from './download-consent.tsx';
import { useKeys } from './keys.ts';

// Both need the explanations, which are large. The first picture does not wait for them.
const Inspector = lazy(async () => ({ default: (await import('../panels/inspector/inspector.tsx')).Inspector }));
const StoryBar = lazy(async () => ({ default: (await import('../panels/story/story-bar.tsx')).StoryBar }));
const LessonPanel = lazy(async () => ({ default: (await import('../lessons/lesson-panel.tsx')).LessonPanel }));
const Keeping = lazy(() =>
  import('./keeping.tsx').then(
    (loaded) => ({ default: loaded.Keeping }),
    () => ({ default: NotKeeping }),
  ),
);

function NotKeeping(): ReactNode {
  return (
    <p className={`${css.toast} ${css.bad}`} role="alert">
      A part of the page could not be loaded, so your work may not be saved. Reload the page.
    </p>
  );
}

export function App(): ReactNode {
  useKeys();
  const dragging = useView((view) => (view.drag !== undefined && view.armed === undefined) || view.pull !== undefined);
  const selected = useView((view) => (view.selected === undefined ? undefined : targetName(view.selected)));
  const failure = useRunState((state) => state.failure);
  const past = useTrace(isPast);
  const frame = useFrame();
  const hasLesson = useGuide((guide) => guide.isOpen);
  const inspector = (
    <Suspense>
      <Inspector />
    </Suspense>
  );
  return (
    <div className={`${css.app} ${dragging ? css.dragging : ''}`} style={sizesOf(frame)}>
      <Bar />
      <PanelBox panel="palette" frame={frame.palette}>
        <Palette />
      </PanelBox>
      <Stage />
      {(hasLesson || selected !== undefined) && (
        <PanelBox panel="inspector" frame={frame.inspector} label={hasLesson ? 'Lesson' : selected}>
          <Suspense>{hasLesson ? <LessonPanel>{inspector}</LessonPanel> : inspector}</Suspense>
        </PanelBox>
      )}
      <Suspense>
        <StoryBar>
          <FollowSteps />
        </StoryBar>
      </Suspense>
      <PanelBox panel="timeline" frame={frame.timeline} label={past ? 'Timeline: the page shows the past' : undefined}>
        <Timeline lanes={hasLanes(frame.timeline)} />
      </PanelBox>
      <PanelBox panel="dock" frame={frame.dock}>
        <Dock records={frame.records} />
      </PanelBox>
      <footer className={css.small}>
        This Kubernetes cluster runs in your browser: on a larger screen you can type commands and break machines.
      </footer>
      {failure === undefined ? <BootNote /> : <FailureCard failure={failure} />}
      <Toast />
      <DownloadConsent />
      <Dialogs />
      <Suspense>
        <Keeping />
      </Suspense>
      <Narrator />
    </div>
  );
}

/** `--palette-size` and so on, for the grid and for panels that align with it. */
function sizesOf(frame: Frame): CSSProperties {
  return Object.fromEntries(PANELS.map((panel) => [`--${panel}-size`, `${frame[panel].taken}rem`]));
}

/** Tells screen readers what changes on the map. */
function Narrator(): ReactNode {
  const said = useView((view) => view.said);
  return (
    <div className="visually-hidden" role="status" aria-live="polite">
      {said}
    </div>
  );
}
