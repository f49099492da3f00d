import { useLayoutEffect, useRef, type ReactNode } from 'react';
import type { FaultState } from '../../observe/model/world.ts';
import { FaultChip, useShownFaults } from '../palette/fault-chip.tsx';
import { marksOnObject, marksOnPods, type FaultMark } from '../selectors/fault-marks.ts';
import { useFaultMarks } from '../session/use-fault-marks.ts';
import type { Size } from '../widgets/panes/frame.ts';
import type { Apps } from './apps.ts';
import { boxAround, freeSpot, grown, type Preference } from './free-space.ts';
import css from './links.module.css';
import type { Ruler } from './measure.ts';
import type { Card } from './model.ts';
import type { Box } from './paths.ts';

interface Props {
  readonly apps: Apps;
  readonly ruler: Ruler;
  readonly lines: readonly Box[];
}

/** In pixels. */
const CLEARANCE = 1;
/** A chip may lie on the border and padding of another card. */
const CARD_PADDING = 4;

/** One chip for each fault, on its victim. A chip that finds no room stays out of view, so the status line lists its fault. */
export function FaultChips({ apps, ruler, lines }: Props): ReactNode {
  const marks = useFaultMarks();
  const layer = useRef<HTMLDivElement>(null);
  const victims = useShownFaults().flatMap((fault) => {
    const mark = marks.find(({ id }) => id === fault.id);
    const preference = mark === undefined ? onMachine(fault, ruler) : onApplication(mark, apps, ruler);
    return preference === undefined ? [] : { id: fault.id, preference, own: mark && serviceOf(mark, apps)?.id };
  });
  useLayoutEffect(() => {
    if (victims.length === 0) return;
    const obstacles = [...ruler.contents(), ...lines];
    for (const [i, { preference, own }] of victims.entries()) {
      const chip = layer.current?.children[i];
      if (!(chip instanceof HTMLElement)) continue;
      const size = { width: chip.offsetWidth + 2 * CLEARANCE, height: chip.offsetHeight + 2 * CLEARANCE };
      const cards = apps.cards.flatMap(({ id }) => (id === own ? [] : (ruler.anchor(id) ?? [])));
      const taken = [...obstacles, ...cards.map((card) => grown(card, -CARD_PADDING))];
      const spot = freeSpot(size, preference(size), ruler.bounds, taken);
      chip.toggleAttribute('data-placed', spot !== undefined);
      if (spot === undefined) continue;
      const box = boxAround(spot, size);
      chip.style.translate = `${Math.round(box.left) + CLEARANCE}px ${Math.round(box.top) + CLEARANCE}px`;
      obstacles.push(box);
    }
  });
  return (
    <div ref={layer} className={css.chips} data-overlay>
      {victims.map(({ id }) => (
        <div key={id}>
          <FaultChip id={id} />
        </div>
      ))}
    </div>
  );
}

type Place = (chip: Size) => Preference;

const centreOf = ({ left, right }: Box): number => (left + right) / 2;

/** In the machine's column, as close to its head as possible. A fault of one of its components has no victim in this view. */
function onMachine({ scope, targets }: FaultState, ruler: Ruler): Place | undefined {
  const column = scope === undefined ? targets.map(ruler.machine).find(Boolean) : undefined;
  if (column === undefined) return undefined;
  const x = centreOf(column);
  return ({ width, height }) => {
    const play = Math.max(0, (column.right - column.left - width) / 2);
    const zone = { left: x, right: x + play, top: column.top, bottom: column.bottom + height / 2 };
    return { zone, near: [x, column.top] };
  };
}

const isVictim = (mark: FaultMark, key: string | undefined): boolean => marksOnObject([mark], key).length > 0;

const serviceOf = (mark: FaultMark, { services }: Apps): Card | undefined =>
  services.find(({ key }) => isVictim(mark, key));

/** A fault on a call has its victim in the Calls view. */
function onApplication(mark: FaultMark, apps: Apps, ruler: Ruler): Place | undefined {
  const card = ruler.anchor(serviceOf(mark, apps)?.id ?? '');
  if (card !== undefined) return (chip) => onCard(card, chip);
  const row = ruler.anchor(apps.rows.find(({ key }) => isVictim(mark, key))?.id ?? '');
  if (row !== undefined) return (chip) => onRow(row, chip, ruler);
  const pod = ruler.pod(apps.pods.find(({ uid }) => marksOnPods([mark], [uid]).length > 0)?.uid ?? '');
  return pod && ((chip) => besidePod(pod, chip, ruler.em));
}

/** In the card if it has room, or else on its upper or lower edge. */
function onCard(card: Box, { width, height }: Size): Preference {
  const x = Math.max(centreOf(card), card.right - width / 2 - CARD_PADDING);
  return { zone: grown(card, 0, height * 0.7), near: [x, (card.top + card.bottom) / 2] };
}

function besidePod(pod: Box, { width, height }: Size, em: number): Preference {
  const zone = grown(pod, (width + em) / 2, height * 0.7);
  // Its state stands below a Pod, so the chip may have to skip a line.
  return { zone: { ...zone, bottom: zone.bottom + height }, near: [centreOf(pod), pod.top] };
}

/** Left of the machines' columns, where it can't be mislines for a fault of a Pod. */
function onRow(row: Box, { width }: Size, { em, firstMachine }: Ruler): Preference {
  const right = firstMachine !== undefined && firstMachine.left > row.left + width ? firstMachine.left : row.right;
  const zone = { ...row, left: row.left + width / 2, right: right - width / 2 };
  return { zone, near: [zone.right - em / 2, row.top + 1.2 * em] };
}
