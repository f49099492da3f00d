import { Fragment, useLayoutEffect, useMemo, useRef, useState, type ReactNode, type RefObject } from 'react';
import { NO_COLOUR } from '../../observe/model/colours.ts';
import { useGuide } from '../stores/guide.ts';
import type { Size } from '../widgets/panes/frame.ts';
import { SECOND } from '../../sim/env.ts';
import { useLayout } from '../widgets/panes/frame-store.ts';
import { arrangeLarge } from './large-arrangement.ts';
import { arrange, MIN_GRID_WIDTH, SHRINK, stacked } from './arrangement.ts';
import { columnsOf } from './columns.ts';
import { useRun, useRunState, useTrace, useView } from '../session/use-run.ts';
import { useOutageNow, useSlowTick, useWorld } from '../session/use-world.ts';
import { Consequence } from '../machines/consequence.tsx';
import { startPodDrag } from '../palette/pod-drag.ts';
import { useAimKeys } from './aim-keys.ts';
import { AppRow } from './app-row.tsx';
import css from './apps.module.css';
import { Cards } from './cards.tsx';
import { useDetails } from './details.tsx';
import { useEdgeScroll } from './edge-scroll.ts';
import { Links } from './links.tsx';
import { MachineColumn, Zones } from './machine-column.tsx';
import { groupByNamespace, headingId, type GroupedApps } from './namespace-groups.ts';
import { NamespaceHeading, NamespacesSummary } from './namespace-heading.tsx';
import { useApps } from './use-apps.ts';

/** The cluster by its applications: rows are owners, columns are machines, and traffic enters from the left. */
export function AppsView(): ReactNode {
  const pane = useRef<HTMLElement>(null);
  const run = useRun();
  const all = useApps();
  const folded = useView((view) => view.folded);
  const apps = useMemo(() => groupByNamespace(all, folded), [all, folded]);
  const belief = useView((view) => view.belief);
  useAimKeys(pane);
  return (
    <main
      ref={pane}
      className={css.apps}
      aria-label="applications of the cluster"
      data-belief={belief || undefined}
      onPointerDown={(event) => startPodDrag(run, event)}
    >
      <Grid apps={apps} belief={belief} />
      <Consequence pane={pane} />
    </main>
  );
}

/** The width of a machine's head in a stacked picture, in em. */
const STACKED_HEAD = 8;

function Grid({ apps, belief }: { readonly apps: GroupedApps; readonly belief: boolean }): ReactNode {
  const scroller = useRef<HTMLDivElement>(null);
  const size = useSize(scroller);
  useEdgeScroll(scroller);
  const isStacked = size.width < MIN_GRID_WIDTH;
  const details = useDetails();
  const world = useWorld('traffic');
  const machines = useRunState((state) => state.machines);
  const tick = useSlowTick(3);
  const now = useOutageNow();
  const isPresent = useLayout() === 'present';
  const isRunning = useTrace(({ status }) => status.running);
  // Every new Pod lacks a node for a moment, which must not move the large picture's columns.
  const waiting = apps.pods.filter(({ node }) => node === '');
  const hasWaitingPods = waiting.some(({ createdAt }) => !isRunning || world.now - createdAt >= SECOND);
  // The large picture grows again after a rollout or an outage.
  const story = isPresent && [apps.pods.length, apps.pods.every(({ word }) => word === ''), world.faults.size];
  const room = [size.width, size.height, apps.rows.length, details, story].join();
  const [limit, setLimit] = useState({ room, scale: Infinity });
  const maxScale = limit.room === room ? limit.scale : Infinity;
  const sources = { world, objects: apps.objects, machines, belief, now };
  const columns = useSame(
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the world is one mutable object: the tick tells that it changed
    useMemo(() => columnsOf(sources, apps.pods), [apps, belief, tick, now]),
  );
  const hosts = useSame(columns.map(({ id, hosts, look }) => ({ id, hosts, isOff: look === 'off' })));
  const { groups, order } = apps;
  const large =
    isPresent && groups.length === 0 ? arrangeLarge({ apps, columns, hasWaitingPods }, size, maxScale) : undefined;
  const {
    lanes,
    template,
    scale,
    compact,
    isTight,
    isLow,
    machineWidth,
    rowHeight,
    isLarge = false,
  } = isStacked ? stacked(apps, size) : (large ?? arrange(apps, columns, size, maxScale));
  const hidesWaiting = isLarge && !hasWaitingPods;
  // Notes and labels make rows higher than planned. The picture shrinks for them, and stays so until the room changes.
  useLayoutEffect(() => {
    const { clientHeight = 0, scrollHeight = 0 } = scroller.current ?? {};
    if (!isStacked && !compact && scrollHeight > clientHeight + 1)
      setLimit({ room, scale: Math.min(scale, maxScale) - SHRINK });
  }, [apps, columns, isStacked, compact, room, scale, maxScale]);
  const blocks = columns.flatMap(({ load }) => (load === undefined ? [] : [...load.cpu.blocks, ...load.memory.blocks]));
  const showsRequests = details && blocks.some(({ colour }) => colour !== NO_COLOUR);
  const indexes = new Map(order.map((id, i) => [id, i]));
  const indexOf = (id: string): number => indexes.get(id) ?? 0;
  const sections =
    groups.length === 0 ? [[undefined, apps.rows] as const] : groups.map((group) => [group, group.rows] as const);
  const rows = `max-content repeat(${Math.max(1, order.length)}, ${compact ? 'auto' : 'minmax(min-content, 1fr)'}) 0`;
  return (
    <div ref={scroller} className={css.scroller} tabIndex={-1}>
      <div
        className={css.grid}
        style={{
          gridTemplateColumns: template,
          gridTemplateRows: rows,
          fontSize: `${scale}em`,
        }}
        data-stacked={isStacked || undefined}
        data-zones={columns.some(({ zone }) => zone) || undefined}
        data-compact={compact || undefined}
        data-tight={isTight || undefined}
        data-large={isLarge || undefined}
        data-hides-waiting={hidesWaiting || undefined}
      >
        {columns.map(
          (column, i) =>
            (column.id !== '' || (waiting.length > 0 && !hidesWaiting)) && (
              <MachineColumn
                key={column.id}
                column={column}
                place={lanes.length + 2 + i}
                width={isStacked ? STACKED_HEAD : machineWidth}
                isLow={isLow && !showsRequests}
              />
            ),
        )}
        <Zones columns={columns} first={lanes.length + 2} />
        {!isLow && (
          <p className={css.key} style={{ gridColumn: lanes.length + 1 }}>
            <span>Bars: </span>
            <i /> requested / <i data-used /> used
          </p>
        )}
        {groups.length > 0 && <NamespacesSummary groups={groups} labelColumns={lanes.length + 1} />}
        {sections.map(([group, ownRows]) => (
          <Fragment key={group?.name ?? ''}>
            {group && (
              <NamespaceHeading
                group={group}
                index={indexOf(headingId(group.name))}
                labelColumns={lanes.length + 1}
                columns={hosts}
              />
            )}
            {ownRows.map((row) => (
              <AppRow
                key={row.id}
                row={row}
                place={`${indexOf(row.id) + 2} / ${lanes.length + 1} / auto / -1`}
                order={indexOf(row.id) * 2 + 2}
                columns={hosts}
                height={rowHeight}
                width={machineWidth}
                compact={compact}
                isLarge={isLarge}
              />
            ))}
          </Fragment>
        ))}
        <Cards cards={apps.cards} lanes={lanes} order={order} isLarge={isLarge} isGrouped={groups.length > 0} />
        {order.length === 0 && <Empty lanes={lanes.length} />}
        <Links
          isStacked={isStacked}
          apps={apps}
          shape={`${template} ${scale} ${rowHeight} ${details} ${JSON.stringify(columns.map(({ remarks }) => remarks))}`}
        />
      </div>
    </div>
  );
}

function Empty({ lanes }: { readonly lanes: number }): ReactNode {
  const { view } = useRun();
  // An example would end the lesson.
  const isInLesson = useGuide(({ isOpen }) => isOpen);
  return (
    <p className={css.empty} style={{ gridColumn: `${lanes + 1} / span 2` }}>
      No applications are running yet.{' '}
      {!isInLesson && (
        <button type="button" onClick={() => view.getState().set({ dialog: 'examples' })}>
          Open an example
        </button>
      )}
    </p>
  );
}

/** The size of an element's content, in its em. */
function useSize(element: RefObject<HTMLElement | null>): Size {
  const [size, setSize] = useState({ width: 80, height: 25 });
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      if (entry === undefined || entry.contentRect.width === 0) return;
      const em = parseFloat(getComputedStyle(entry.target).fontSize);
      // A scroll bar at the bottom must not change the arrangement that caused it.
      setSize({ width: entry.contentRect.width / em, height: entry.target.getBoundingClientRect().height / em - 0.5 });
    });
    if (element.current !== null) observer.observe(element.current);
    return () => observer.disconnect();
  }, [element]);
  return size;
}

/** The same object for as long as the data are equal, so that memoized parts need no new render. */
function useSame<T>(data: T): T {
  const text = JSON.stringify(data);
  // eslint-disable-next-line react-hooks/exhaustive-deps -- the text stands for the data
  return useMemo(() => data, [text]);
}
