import { type CSSProperties, type ReactNode } from 'react';
import { useIsPhone } from '../widgets/panes/phone.ts';
import { Bar } from './bar/bar.tsx';
import { BrowserSlot, useBrowserAfterCommands } from '../browser/slot.tsx';
import { Dock } from './dock/dock.tsx';
import { FollowButton, FollowSteps } from '../follow/follow.tsx';
import { Stage } from './stage.tsx';
import { Timeline, TimelineButton } from '../timeline/timeline.tsx';
import { useRunState, useTrace, useView } from '../session/use-run.ts';
import { useGuide } from '../stores/guide.ts';
import { isPast } from '../stores/trace-store.ts';
import { targetName } from '../../observe/model/target.ts';
import css from '../widgets/app.module.css';
import { Boundary, late } from '../widgets/boundary.tsx';
import { CloseInspector } from '../widgets/panes/close-inspector.tsx';
import { hasLanes, isStacked, PANELS, replacesMap, type Frame } from '../widgets/panes/frame.ts';
import { useFrame, useHasInspector, useLayout, useScreen } from '../widgets/panes/frame-store.ts';
import { PanelBox } from '../widgets/panes/panel-box.tsx';
import { FailureCard, Toast } from './notices.tsx';
import { Dialogs, KeepingBoundary } from './dialogs.tsx';
import { NoticeArea } from '../widgets/notice-area.tsx';
import { usePageCommands } from './page-commands.ts';
import { NoLesson, PhoneTabs } from './phone-tabs.tsx';
import { Toolbar } from './toolbar.tsx';
import { useVisitorNews } from './visitor-news.ts';

// Both need the explanations, which are large. The first picture does not wait for them.
const Inspector = late(async () => (await import('../inspector/inspector.tsx')).Inspector);
const HeadlineBar = late(async () => (await import('../headline/headline-bar.tsx')).HeadlineBar);
const LessonPanel = late(async () => (await import('../lessons/lesson-panel.tsx')).LessonPanel);
const TourBar = late(async () => (await import('../tour/tour-bar.tsx')).TourBar);
const Keeping = late(async () => (await import('./keeping.tsx')).Keeping);

export function App(): ReactNode {
  usePageCommands();
  useVisitorNews();
  useBrowserAfterCommands();
  const dragging = useView((view) => (view.drag !== undefined && view.armed === undefined) || view.pull !== undefined);
  const selected = useView((view) => (view.selected === undefined ? undefined : targetName(view.selected)));
  const isTouring = useView((view) => view.isTouring);
  const failure = useRunState((state) => state.failure);
  const past = useTrace(isPast);
  const frame = useFrame();
  const hasLesson = useGuide((guide) => guide.isOpen);
  const hasInspector = useHasInspector();
  const isPhone = useIsPhone();
  const layout = useLayout();
  const tab = useScreen((screen) => screen.tab);
  const showsPicture = isPhone ? tab === 'cluster' : !replacesMap(frame);
  return (
    <div
      className={`${css.app} ${dragging ? css.dragging : ''}`}
      style={sizesOf(frame)}
      data-layout={isPhone ? 'phone' : layout}
      data-tab={isPhone ? tab : undefined}
      data-browser={isPhone ? undefined : browserPlaceOf(frame)}
    >
      <Boundary part="The bar" area="bar">
        <Bar />
      </Boundary>
      <PanelBox panel="lesson" frame={frame.lesson}>
        <Boundary part="The lesson" area="lesson" shows={hasLesson}>
          {hasLesson ? <LessonPanel /> : isPhone && <NoLesson />}
        </Boundary>
      </PanelBox>
      {showsPicture && <Toolbar />}
      <Stage mapTools={!isTouring && <FollowButton kind="request" />} isHidden={!showsPicture} />
      {frame.browser.open && (
        <PanelBox panel="browser" frame={frame.browser}>
          <BrowserSlot />
        </PanelBox>
      )}
      {hasInspector && (
        <PanelBox panel="inspector" frame={frame.inspector} label={selected}>
          <Boundary part="The inspector" area="inspector" shows={selected} buttons={<CloseInspector />}>
            <Inspector />
          </Boundary>
        </PanelBox>
      )}
      <Boundary part="The story" area="story">
        <HeadlineBar
          canInvite
          tools={(isPhone ? showsPicture : layout !== 'explore') && <TimelineButton isOpen={frame.timeline.open} />}
        >
          <FollowSteps />
          {isTouring && <TourBar />}
        </HeadlineBar>
      </Boundary>
      <PanelBox panel="timeline" frame={frame.timeline} label={past ? 'Timeline: viewing the past' : undefined}>
        <Boundary part="The timeline" area="timeline">
          <Timeline lanes={hasLanes(frame.timeline)} />
        </Boundary>
      </PanelBox>
      <PanelBox panel="dock" frame={frame.dock}>
        <Dock frame={frame} />
      </PanelBox>
      {isPhone && <PhoneTabs />}
      {failure !== undefined && <FailureCard failure={failure} />}
      <NoticeArea isOverDock={!isPhone && frame.dock.open} />
      <Toast />
      <Dialogs />
      <KeepingBoundary>
        <Keeping />
      </KeepingBoundary>
      <Narrator />
    </div>
  );
}

/** `--dock-size` and so on, for the grid and for panels that align with it. */
function sizesOf(frame: Frame): CSSProperties {
  return Object.fromEntries(PANELS.map((panel) => [`--${panel}-size`, `${frame[panel].taken}rem`]));
}

function browserPlaceOf(frame: Frame): string | undefined {
  if (replacesMap(frame)) return 'map';
  if (isStacked(frame)) return 'above-inspector';
  return frame.browser.isAboveDock ? 'above-dock' : undefined;
}

/** Tells screen readers what changes on the map. */
export function Narrator(): ReactNode {
  const said = useView((view) => view.said);
  return (
    <div className="visually-hidden" role="status" aria-live="polite">
      {said}
    </div>
  );
}
