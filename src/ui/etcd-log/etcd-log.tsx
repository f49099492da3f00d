import {
  memo,
  useCallback,
  useEffect,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactNode,
  type RefCallback,
} from 'react';
import { useShallow } from 'zustand/shallow';
import { sortBy } from '../../lib/order.ts';
import { isUnconfigured } from '../../observe/model/setup-files.ts';
import { Boundary, late } from '../widgets/boundary.tsx';
import { remNow } from '../widgets/panes/frame-store.ts';
import { Crown, Icon } from '../base/icons.tsx';
import { logRows, ownLastWrite, type LogRow } from '../../observe/selectors/log-rows.ts';
import { ownRows } from '../../observe/selectors/own-rows.ts';
import { memberRows } from '../../observe/selectors/etcd-members.ts';
import { etcdNews, isAboutEtcd, type EtcdNews } from '../../observe/selectors/etcd-news.ts';
import { writeText } from '../../observe/selectors/write-text.ts';
import { useRun, useRunState, useTrace, useView } from '../session/use-run.ts';
import { useTick } from '../session/use-world.ts';
import { useVeil } from '../stores/guide.ts';
import { etcdHosts } from '../stores/map-layout.ts';
import css from './etcd-log.module.css';
import { MemberActions } from './etcd-members.tsx';

const EntryCard = late(async () => (await import('./entry-card.tsx')).EntryCard);

const ROWS = 80;
const SCREENS_OF_ROWS = 3;

/** The changes to the user's objects and to etcd's leadership, or the raw log: a column per member and a row per index, with the entry's term. */
export function EtcdLog(): ReactNode {
  const column = useColumns();
  const isRaw = useView((view) => view.isRawLog === true);
  const tick = useTick('objects', ...(isRaw ? (['raft', 'machines'] as const) : []));
  const { world, history } = useTrace((state) => state.model);
  const entry = useView((view) => view.entry);
  const set = useView((view) => view.set);
  const [renewals, setRenewals] = useState(false);
  const [list, count] = useRowsInView();
  // Finding a row parses its object, so older rows are only added as the user scrolls towards them.
  const limit = entry === undefined ? Math.min(ROWS, count * SCREENS_OF_ROWS) : ROWS;
  const { rows, commit } = useMemo(
    () =>
      isRaw
        ? logRows(world, history, column, { count: ROWS, renewals, around: entry })
        : { rows: ownRows(world, history, limit), commit: 0 },
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the world is one mutable object: the tick tells that it changed
    [world, history, column, tick, renewals, entry, isRaw, limit],
  );
  const news = useNews(isRaw, tick);
  const lines = isRaw ? rows : sortBy([...news, ...rows], timeOf).slice(-limit);
  // A chosen row can be anywhere, so all of them are elements then.
  const above = entry === undefined ? Math.max(0, lines.length - count) : 0;
  const empty = isRaw ? 'No member has written to its log yet.' : 'Changes to your objects appear here.';
  const walk = (event: KeyboardEvent): void => {
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const at = rows.findIndex((row) => row.index === entry);
    set({ entry: rows.at(at < 0 ? -1 : Math.min(rows.length - 1, Math.max(0, at + step)))?.index });
  };
  return (
    <div className={`${css.etcd} ${entry === undefined ? '' : css.reading} ${isRaw ? '' : css.plain}`}>
      <div className={css.log}>
        {isRaw && <RawHead renewals={renewals} setRenewals={setRenewals} />}
        <div
          key={String(isRaw)}
          ref={list}
          className={css.rows}
          tabIndex={0}
          role="region"
          aria-label="etcd log"
          onKeyDown={walk}
        >
          <table>
            <tbody>
              {lines
                .slice(above)
                .map((row) =>
                  'index' in row ? (
                    <Row key={row.index} row={row} last={row.index === commit} chosen={row.index === entry} />
                  ) : (
                    <NewsRow key={`${row.kind} ${row.at}`} news={row} />
                  ),
                )}
            </tbody>
          </table>
          <i style={{ height: `calc(${above} * var(--target))` }} />
          {commit === 0 && lines.length === 0 && <p className={css.empty}>{empty}</p>}
        </div>
      </div>
      <Boundary part="This entry" shows={entry}>
        {entry !== undefined && <EntryCard world={world} history={history} index={entry} hosts={column} />}
      </Boundary>
    </div>
  );
}

const timeOf = (line: LogRow | EtcdNews): number => ('index' in line ? (line.written?.at ?? 0) : line.at);

/** Like the timeline's flags, the news would give an exercise's cause away. */
function useNews(isRaw: boolean, tick: number): readonly EtcdNews[] {
  const isHidden = useVeil() === 'exercise' || isRaw;
  const history = useTrace(({ model }) => model.history);
  // Without a quorum, no write makes the log render again.
  const newest = useTrace(({ model }) => model.history.notices.items.findLast(isAboutEtcd));
  // eslint-disable-next-line react-hooks/exhaustive-deps -- the history is one mutable object
  return useMemo(() => (isHidden ? [] : etcdNews(history)), [isHidden, history, newest, tick]);
}

const NEWS_ICONS = {
  election: <Crown label="leader" />,
  'quorum-lost': <Icon name="close" />,
  'quorum-back': <Icon name="check" />,
};

function NewsRow({ news: { kind, subject, change } }: { readonly news: EtcdNews }): ReactNode {
  return (
    <tr className={css.news} data-kind={kind}>
      <td className={css.index}>{NEWS_ICONS[kind]}</td>
      <td className={css.key}>
        <b>{subject}</b> {change}
      </td>
    </tr>
  );
}

/** The machines that run etcd, without those that haven't joined the cluster. */
function useColumns(): readonly string[] {
  const machines = useRunState((state) => state.machines);
  const hosts = useMemo(() => etcdHosts(machines), [machines]);
  return useTrace(
    useShallow(({ model: { world } }) =>
      hosts.filter((host) => world.members.has(host) || !isUnconfigured(world, host)),
    ),
  );
}

/** A member's column is narrow, and the names of a local cluster differ only at the end. */
const MAX_NAME = 6;

interface RawHeadProps {
  readonly renewals: boolean;
  readonly setRenewals: (renewals: boolean) => void;
}

/** The members' names above their columns, and the tools of the raw log. */
function RawHead({ renewals, setRenewals }: RawHeadProps): ReactNode {
  const column = useColumns();
  const { world, history } = useTrace((state) => state.model);
  const entry = useView((view) => view.entry);
  const set = useView((view) => view.set);
  const own = ownLastWrite(history);
  const members = memberRows(world, column);
  return (
    <>
      {members.joint && <p className={css.joint}>Commits need a majority of both the old and the new voters.</p>}
      <div className={css.top}>
        <table>
          <thead>
            <tr>
              <th className={css.index}>index</th>
              {column.map((host) => {
                const member = members.rows.find((row) => row.host === host);
                return (
                  <th
                    translate="no"
                    key={host}
                    className={css.member}
                    data-role={member?.role}
                    title={member === undefined ? host : `${host}: ${member.role}`}
                  >
                    {host.length > MAX_NAME ? `…${host.slice(2 - MAX_NAME)}` : host}
                    {member?.role === 'leader' && <Crown label="leader" />}
                  </th>
                );
              })}
              <th translate="no" className={css.rv}>
                rv
              </th>
            </tr>
          </thead>
        </table>
        <div className={css.tools}>
          <button
            type="button"
            className={css.own}
            aria-pressed={entry !== undefined && entry === own}
            disabled={own === undefined}
            title={own === undefined ? 'You have not written anything yet' : 'Scroll to your last write'}
            onClick={() => set({ entry: entry === own ? undefined : own })}
          >
            Your last write
          </button>
          <label>
            <input type="checkbox" checked={renewals} onChange={(event) => setRenewals(event.target.checked)} />
            Lease renewals
          </label>
          <MemberActions rows={members.rows} />
        </div>
      </div>
    </>
  );
}

/**
 * Number of rows, from the newest on, that reach to the upper edge of the list. Only these are elements: in a busy cluster, all rows change
 * ten times a second, and their layout took longer than everything else on the page.
 */
function useRowsInView(): readonly [RefCallback<HTMLElement>, number] {
  const [count, setCount] = useState(ROWS);
  const list = useCallback((element: HTMLElement | null) => {
    if (element === null) return undefined;
    const measure = (): void => {
      const row = Number.parseFloat(getComputedStyle(element).getPropertyValue('--target')) * remNow();
      // The list is reversed: its scrollTop is 0 at the newest row, and negative above it.
      setCount(Math.ceil((element.clientHeight - element.scrollTop) / row) + 1);
    };
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    element.addEventListener('scroll', measure, { passive: true });
    return () => {
      observer.disconnect();
      element.removeEventListener('scroll', measure);
    };
  }, []);
  return [list, count];
}

const TERMS = [css.t0, css.t1, css.t2, css.t3];

interface RowProps {
  readonly row: LogRow;
  readonly last: boolean;
  readonly chosen: boolean;
}

const Row = memo(
  function Row({ row, last, chosen }: RowProps): ReactNode {
    const run = useRun();
    const element = useRef<HTMLTableRowElement>(null);
    useEffect(() => {
      const target = element.current;
      if (!chosen || target === null) return undefined;
      // The entry's card loads late and narrows the log, so rows wrap and push this one away. The observer also reports the first size.
      const observer = new ResizeObserver(() => target.scrollIntoView({ block: 'nearest' }));
      observer.observe(target);
      return () => observer.disconnect();
    }, [chosen]);
    const { subject, change } =
      row.written === undefined
        ? { subject: row.text, change: row.committed ? '' : 'waiting for quorum' }
        : writeText(run.trace.getState().model.history, row.written);
    const look = [last ? css.commit : '', row.committed ? '' : css.open, chosen ? css.chosen : ''].join(' ');
    return (
      <tr
        ref={element}
        className={look}
        aria-selected={chosen}
        data-index={row.index}
        onClick={() => run.view.getState().set({ entry: chosen ? undefined : row.index })}
      >
        <th className={css.index}>
          {row.index}
          {row.own && <i title="you wrote this" />}
        </th>
        {row.cells.map((cell) => (
          <td
            key={cell.host}
            className={`${css.member} ${css.cell} ${cell.old ? css.old : cell.term === undefined ? css.none : TERMS[cell.term % 4]} ${cell.sent ? css.sent : ''}`}
          >
            {cell.old ? 'has it' : cell.term}
          </td>
        ))}
        {row.cells.length > 0 && <td className={css.rv}>{row.written?.revision}</td>}
        <td className={css.key} title={`${row.text}: ${change}`}>
          <b translate="no">{subject}</b> {change}
        </td>
      </tr>
    );
  },
  (a, b) => a.last === b.last && a.chosen === b.chosen && sameRow(a.row, b.row),
);

function sameRow(a: LogRow, b: LogRow): boolean {
  return (
    a.index === b.index &&
    a.written === b.written &&
    a.text === b.text &&
    a.committed === b.committed &&
    a.own === b.own &&
    a.cells.length === b.cells.length &&
    a.cells.every(
      (cell, i) => cell.term === b.cells[i]?.term && cell.sent === b.cells[i]?.sent && cell.old === b.cells[i]?.old,
    )
  );
}
