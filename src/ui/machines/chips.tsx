import { useMemo, type CSSProperties, type ReactNode } from 'react';
import { Icon } from '../base/icons.tsx';
import { FaultChip, useShownFaults } from '../palette/fault-chip.tsx';
import type { Layout } from '../stores/map-layout.ts';
import type { TraceState } from '../stores/trace-store.ts';
import { chipsOf, SMALL_CHIP_TEXT, type FittedChip, type MapChip } from './chip-places.ts';
import type { MachineView } from './map-view.ts';
import css from './node-card.module.css';
import { stable, useDerived } from './shown-map.ts';

/** No component's belief includes the faults. */
export function useChips(layout: Layout, isBelief: boolean): readonly MapChip[] {
  const ids = useShownFaults()
    .map(({ id }) => id)
    .join();
  const read = useMemo(() => {
    const shown = isBelief ? [] : ids.split(',');
    return stable(({ model: { world } }: TraceState) =>
      chipsOf(
        world,
        layout,
        shown.flatMap((id) => world.faults.get(id) ?? []),
      ),
    );
  }, [layout, ids, isBelief]);
  return useDerived(read, ['faults']);
}

interface Props {
  readonly chip: FittedChip;
  readonly size: number;
  /** Default: it stands in a line of text. */
  readonly style?: CSSProperties;
}

export function PlacedChip({ chip: { id, text, width }, size, style }: Props): ReactNode {
  const place: CSSProperties | undefined = style && { position: 'absolute', width, ...style };
  return (
    <span
      className={css.chip}
      data-small={size <= SMALL_CHIP_TEXT || undefined}
      style={{ ...place, '--chip-text': `${size}px` } as CSSProperties}
    >
      <FaultChip id={id} text={text} />
    </span>
  );
}

const MAX_ICONS = 3;

/** The signs of a machine's state and faults that none of its `chips` tells. */
export function faultIconsOf({ state, faults }: MachineView, chips: readonly MapChip[]): ReactNode[] {
  const icon = ({ off: 'power', paused: 'pause', on: undefined, waiting: undefined } as const)[state];
  const own = icon && !chips.some(({ isOutage }) => isOutage) ? [{ id: state, icon, text: undefined }] : [];
  const others = faults.filter(({ id }) => !chips.some((chip) => chip.id === id)).slice(0, MAX_ICONS);
  return [...own, ...others].map(({ id, icon, text }) => (
    <span key={id} className={css.fault} title={text}>
      <Icon name={icon} />
    </span>
  ));
}
