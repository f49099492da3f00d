import { memo, type ReactNode } from 'react';
import { Icon } from '../base/icons.tsx';
import type { Column, Load as Shares } from './model.ts';
import { WAITING_PODS } from '../../explain/subject.ts';
import type { Target } from '../../observe/model/target.ts';
import { targetId } from '../stores/view-store.ts';
import { objectAt, tint, useChoose } from './choose.ts';
import { narrowName } from './columns.ts';
import { Chips, labelTexts, useDetails } from './details.tsx';
import css from './columns.module.css';

interface Props {
  readonly column: Column;
  /** Its column of the grid. */
  readonly place: number;
  /** In em. */
  readonly width: number;
  /** A low pane has no room for the bars. */
  readonly isLow: boolean;
}

const NARROW = 6.5;
const LETTERS_PER_EM = 1.5;
/** A narrower column has no room for numbers beside its bars. The tooltip tells them. */
const MIN_NUMBERS_WIDTH = 10;

/** A machine's head, and the ground on which its pods stand. Users drop faults anywhere on it. */
export const MachineColumn = memo(function MachineColumn({ column, place, width, isLow }: Props): ReactNode {
  const { id, hosts, title, shortTitle = title, look, state, remarks, load, labels = {} } = column;
  const details = useDetails();
  const machine: Target | undefined = hosts.length === 1 && id !== '' ? { kind: 'machine', host: id } : undefined;
  const choose = useChoose(id === '' ? objectAt(WAITING_PODS) : machine);
  const isNarrow = width < NARROW && id !== '';
  const fitting = title.length > width * LETTERS_PER_EM ? shortTitle : title;
  const name = isNarrow ? narrowName(column, width) : fitting;
  const all = [title, state, ...remarks].filter((text) => text !== '').join(', ');
  return (
    <button
      {...choose}
      className={id === '' ? css.noNode : css.column}
      style={{ gridColumn: place }}
      title={isNarrow ? all : undefined}
      aria-label={isNarrow ? all : undefined}
      data-target={machine && targetId(machine)}
      data-look={look}
      data-short={column.short}
      data-name={id === '' ? undefined : name}
      data-narrow={isNarrow || undefined}
      data-low={isLow || undefined}
    >
      <span className={css.head}>
        <span className={css.name}>
          {look === 'off' && !isNarrow && <Icon name="power" />}
          <b translate="no">{name}</b> <span>{isNarrow ? column.short : state}</span>
        </span>
        {!isNarrow && remarks.map((remark) => <em key={remark}> {remark}</em>)}
        {details && !isNarrow && <Chips texts={labelTexts(labels)} />}
        {load !== undefined && look !== 'off' && !isLow && (
          <span className={css.load} data-bars={width < MIN_NUMBERS_WIDTH || undefined}>
            <Load name="CPU" {...load.cpu} hasBlocks={details} />
            <Load name="Mem" {...load.memory} hasBlocks={details} />
          </span>
        )}
      </span>
    </button>
  );
});

const percent = (share: number): number => Math.round(share * 100);

function Load({
  name,
  requested,
  used,
  blocks,
  hasBlocks,
}: Shares & { readonly name: string; readonly hasBlocks: boolean }) {
  const text = `${name}: ${percent(requested)} % requested, ${used === undefined ? 'usage unknown' : `${percent(used)} % used`}`;
  return (
    <span role="img" aria-label={text} title={text}>
      <small>{name}</small>
      {hasBlocks ? (
        <span className={css.blocks}>
          {blocks.map(({ name, share, colour }) => (
            <i key={name} style={{ width: `${share * 100}%`, ...tint(colour) }} title={name} data-block />
          ))}
        </span>
      ) : (
        <span className={css.bar}>
          <i style={{ width: `${Math.min(100, requested * 100)}%` }} />
          <i style={{ width: `${Math.min(100, (used ?? 0) * 100)}%` }} />
        </span>
      )}
      <small>
        {percent(requested)}% / <b>{used === undefined ? '?' : `${percent(used)}%`}</b>
      </small>
    </span>
  );
}

/** One head over the columns of each zone. `first`: the grid's column of the first of `columns`. */
export function Zones({ columns, first }: { readonly columns: readonly Column[]; readonly first: number }): ReactNode {
  return [...new Set(columns.flatMap(({ zone }) => zone || []))].map((name) => {
    const [from, to] = [
      columns.findIndex(({ zone }) => zone === name),
      columns.findLastIndex(({ zone }) => zone === name),
    ];
    return (
      <p
        translate="no"
        key={name}
        className={css.zone}
        style={{ gridColumn: `${first + from} / ${first + to + 1}` }}
        data-zone={name}
      >
        {name}
      </p>
    );
  });
}
