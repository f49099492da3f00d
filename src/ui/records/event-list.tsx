import { useMemo, useState, type ReactNode } from 'react';
import type { Event } from '../../api/types.gen.ts';
import { instant } from '../../observe/selectors/time-text.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import { useTick, useWorld } from '../session/use-world.ts';
import type { World } from '../../observe/model/world.ts';
import css from '../widgets/panes/dock.module.css';

export interface EventRow {
  readonly key: string;
  readonly at: number;
  readonly event: Partial<Event>;
}

/** Event objects, the newest first. */
export function eventsOf(
  world: World,
  about?: { readonly name?: string; readonly uid?: string; readonly kind?: string },
): EventRow[] {
  const rows: EventRow[] = [];
  for (const stored of world.objects.values()) {
    if (!stored.key.startsWith(PREFIX.events)) continue;
    const event = readAs('events', stored);
    const { involvedObject } = event;
    if (about?.uid !== undefined && involvedObject?.uid !== about.uid) continue;
    if (
      about?.name !== undefined &&
      (involvedObject?.name !== about.name || (about.kind !== undefined && involvedObject.kind !== about.kind))
    )
      continue;
    rows.push({ key: stored.key, at: stored.at, event });
  }
  return rows.sort((a, b) => b.at - a.at);
}

const SHOWN = 300;

export function EventList(): ReactNode {
  const world = useWorld('objects');
  const tick = useTick('objects');
  const [text, setText] = useState('');
  const [onlyWarnings, setOnlyWarnings] = useState(false);
  // eslint-disable-next-line react-hooks/exhaustive-deps -- the world is one mutable object: the tick tells that it changed
  const all = useMemo(() => eventsOf(world), [world, tick]);
  if (all.length === 0) return <p className={css.empty}>No events yet.</p>;
  const words = text.toLowerCase().split(/\s+/);
  const rows = all.filter(({ event }) => (!onlyWarnings || event.type === 'Warning') && hasWords(event, words));
  return (
    <div className={css.filtered}>
      <div className={css.filter}>
        <input
          type="search"
          aria-label="Filter the events"
          placeholder="Filter by name, reason or any text"
          value={text}
          onChange={({ target }) => setText(target.value)}
        />
        <label>
          <input type="checkbox" checked={onlyWarnings} onChange={({ target }) => setOnlyWarnings(target.checked)} />
          Warnings only
        </label>
        <span className={css.where}>
          {Math.min(SHOWN, rows.length)} of {all.length}
        </span>
      </div>
      <div className={css.scroll} tabIndex={0} role="region" aria-label="events">
        {rows.length === 0 ? (
          <p className={css.empty}>No matching events.</p>
        ) : (
          <EventTable rows={rows.slice(0, SHOWN)} />
        )}
      </div>
    </div>
  );
}

function hasWords({ reason, message, involvedObject: about }: Partial<Event>, words: readonly string[]): boolean {
  const text = `${reason} ${about?.namespace ?? ''} ${about?.kind}/${about?.name} ${message}`.toLowerCase();
  return words.every((word) => text.includes(word));
}

interface EventTableProps {
  readonly rows: readonly EventRow[];
  /** All events are about one object. */
  readonly ofOne?: boolean;
}

/** The message is the longest part: in a narrow panel it has a line of its own. */
export function EventTable({ rows, ofOne = false }: EventTableProps): ReactNode {
  return (
    <div className={css.listBox}>
      <table className={`${css.list} ${css.long}`}>
        <thead>
          <tr>
            <th>last seen</th>
            <th>reason</th>
            {!ofOne && <th>object</th>}
            <th>message</th>
          </tr>
        </thead>
        <tbody translate="no">
          {rows.map(({ key, at, event }) => (
            <tr key={key} className={event.type === 'Warning' ? css.warning : ''}>
              <td>
                <time>{instant(at)}</time>
              </td>
              <td>
                {event.reason}
                {(event.count ?? 1) > 1 ? ` ×${event.count}` : ''}
              </td>
              {!ofOne && (
                <td>
                  {event.involvedObject?.kind?.toLowerCase()}/{event.involvedObject?.name}
                </td>
              )}
              <td translate="yes">{event.message}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
