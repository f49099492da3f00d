import { useRef, type ReactNode } from 'react';
import { Boundary, late } from '../widgets/boundary.tsx';
import { NeedsHistory } from '../widgets/needs-history.tsx';
import { useRunState, useTrace, useView } from '../session/use-run.ts';
import { useHidesCluster } from '../stores/guide.ts';
import { useHasAftermath } from '../aftermath/use-aftermath.ts';
import { ClusterMap } from '../machines/cluster-map.tsx';
import { useAsksInStatusLine } from '../mystery/place.ts';
import { useDoubleClick } from '../inside/open.ts';
import { Cutaway, useShownCutaway } from '../inside/zoom.ts';
import { useMystery } from '../mystery/current.ts';
import { useHasMapPreview } from '../widgets/panes/frame-store.ts';
import { useSelectionInView } from './selection-in-view.ts';
import css from './stage.module.css';

const AftermathPanel = late(async () => (await import('../aftermath/panel.tsx')).AftermathPanel);
const AppsView = late(async () => (await import('../apps/apps-view.tsx')).AppsView);
const CallsView = late(async () => (await import('../calls/calls-view.tsx')).CallsView);
const EmptyMap = late(async () => (await import('../machines/empty-map.tsx')).EmptyMap);
const LaptopContainers = late(async () => (await import('../machines/laptop-containers.tsx')).LaptopContainers);
const TourDrawing = late(async () => (await import('../tour/drawings.tsx')).TourDrawing);
const MysteryPanel = late(async () => (await import('../mystery/panel.tsx')).MysteryPanel);

/** The picture of the cluster, by machines or by applications. A mystery stands above it, unless the status line has room for the question. */
export function Stage({
  isHidden = false,
  mapTools,
}: {
  readonly mapTools?: ReactNode;
  /** Another tab of a phone is in front. A lesson still shows a preview there. */
  readonly isHidden?: boolean;
}): ReactNode {
  const mode = useView((view) => view.mode);
  const mystery = useMystery();
  const isAskedBelow = useAsksInStatusLine();
  const stage = useRef<HTMLDivElement>(null);
  const inside = useShownCutaway(stage);
  const map = { machines: <ClusterMap tools={mapTools} />, apps: <AppsView />, calls: <CallsView tools={mapTools} /> }[
    mode
  ];
  const drawing = useView((view) => view.drawing);
  const picture = drawing ? <TourDrawing drawing={drawing} /> : map;
  const content = inside ? (
    <NeedsHistory>
      <Cutaway name={inside} />
    </NeedsHistory>
  ) : (
    picture
  );
  const hasCluster = useRunState((state) => state.hasCluster);
  const hasContainers = useTrace(({ model }) => model.world.laptopContainers.length > 0);
  const showsContainers = hasContainers && (!hasCluster || (mode === 'machines' && content === map));
  const isPreview = useHasMapPreview();
  const hasAftermath = useHasAftermath() && !isPreview;
  useSelectionInView(stage, isPreview);
  useDoubleClick();
  if (useHidesCluster())
    return (
      <main className={css.stage} hidden={isHidden}>
        <p className={css.hiddenMap}>The map is hidden in this round. Use kubectl to find the missing part.</p>
      </main>
    );
  return (
    <div
      ref={stage}
      className={css.stage}
      hidden={isHidden && !isPreview}
      data-preview={isPreview || undefined}
      data-aside={hasAftermath || undefined}
    >
      {mystery !== undefined && !isAskedBelow && (
        <div className={css.mystery}>
          <Boundary part="The mystery">
            <NeedsHistory>
              <MysteryPanel key={mystery.at} fault={mystery} />
            </NeedsHistory>
          </Boundary>
        </div>
      )}
      <Boundary key={inside ? 'inside' : mode} part="This view" area="map">
        {hasCluster ? content : <EmptyMap />}
      </Boundary>
      {showsContainers && (
        <Boundary part="The laptop’s containers" area="laptop">
          <LaptopContainers />
        </Boundary>
      )}
      {hasAftermath && (
        <Boundary part="The list of workloads" area="aside">
          <NeedsHistory>
            <AftermathPanel />
          </NeedsHistory>
        </Boundary>
      )}
    </div>
  );
}
