// The top of a node's card: its name, the chips of its faults, its add-ons and its notes.
import type { ReactNode } from 'react';
import type { ShownPod } from '../selectors/pod-status.ts';
import type { CardLayout } from '../stores/card-layout.ts';
import { AddOns } from './add-ons.tsx';
import { troubleNote, type Note } from './card-notes.ts';
import { fitChips, SMALL_CHIP_TEXT, type MapChip } from './chip-places.ts';
import { faultIconsOf, PlacedChip } from './chips.tsx';
import type { MachineView } from './map-view.ts';
import { boxStyle, type Marks } from './marks.ts';
import css from './node-card.module.css';
import type { PodLook } from './pod-squares.tsx';
import { fitLine, textWidth, totalWidth } from './text-fit.ts';
import { TrailNote, trailWidth, useTrailStop } from './trail-note.tsx';
import { VersionTag } from './version-tag.tsx';

interface Props extends Marks {
  readonly view: MachineView;
  readonly card: CardLayout;
  readonly look: PodLook;
  readonly chips: readonly MapChip[];
  /** Without those about the programs that have a chip. */
  readonly notesWithout: (programs: readonly string[]) => Note[];
  readonly addOns: readonly ShownPod[];
}

const MIN_TITLE_FOR_VERSION = 84;
const MIN_TITLE_FOR_CHIPS = 24;
const MIN_ROW_FOR_CHIP = 40;
/** Font sizes, as in the style sheet. */
const TEXT = { name: 14, note: 12, foldedNote: 10.5, largeChip: 16 };
const ICON = 16;
const GAP = 8;
const SEPARATOR = 10;

export function CardHead({ view, card, look, chips, notesWithout, addOns, ...marks }: Props): ReactNode {
  const { name: host, shortName = host } = view.machine;
  const stop = useTrailStop('kubelet', [host]);
  const { title, notes: noteLine, size } = card;
  const trouble = troubleNote(view);
  if (size !== 'full') {
    const notes = notesWithout([]);
    // A row has one short line, for the most important thing that it can't show.
    const news = trouble ?? notes.find(({ isBad }) => isBad) ?? notes[1] ?? notes[0];
    const hasRoom = title.height >= MIN_ROW_FOR_CHIP;
    const fitted = fitChips(chips, hasRoom ? title.width : 0, SMALL_CHIP_TEXT).slice(0, 1);
    return (
      <div className={css.title} style={boxStyle(title)}>
        <b translate="no">
          {faultIconsOf(view, fitted).slice(0, Math.max(0, (title.width - textWidth(shortName, TEXT.note)) / ICON))}
          {shortName}
        </b>
        {title.width >= MIN_TITLE_FOR_VERSION && <VersionTag part={view.parts['kubelet']} />}
        {fitted.map((chip) => (
          <PlacedChip key={chip.id} chip={chip} size={SMALL_CHIP_TEXT} />
        ))}
        {news && fitted.length === 0 && <Notes notes={[news]} room={title.width} size={TEXT.foldedNote} />}
      </div>
    );
  }
  const { largeFont } = look;
  const name = largeFont === undefined ? host : shortName;
  const besideName = title.width - textWidth(name, largeFont ?? TEXT.name) - GAP;
  const chipText = largeFont === undefined ? TEXT.note : TEXT.largeChip;
  // A single line is shared with the notes, so there the chip stays short.
  const worded = chips.map((chip) => {
    if (!chip.isOutage || trouble === undefined || noteLine === undefined) return chip;
    return { ...chip, texts: [...trouble.texts, ...chip.texts] };
  });
  const iconsAtMost = faultIconsOf(view, chips.slice(0, 1)).length;
  const chipRoom = title.height >= MIN_TITLE_FOR_CHIPS ? besideName - iconsAtMost * ICON : 0;
  const fitted = fitChips(worded, chipRoom, chipText);
  const icons = faultIconsOf(view, fitted);
  const notes = notesWithout(fitted.flatMap(({ program }) => program ?? []));
  const untold = trouble && !fitted.some(({ isOutage }) => isOutage) ? [trouble] : [];
  const inline = noteLine ? untold : [...untold, ...notes];
  const inlineText = noteLine ? chipText : TEXT.note;
  const afterChips = besideName - icons.length * ICON - totalWidth(fitted);
  const trail = stop === undefined ? 0 : trailWidth(stop) + GAP;
  const inlineTrail = noteLine === undefined && trail <= afterChips ? trail : 0;
  const used = inlineTrail + totalWidth(fitNotes(inline, afterChips - inlineTrail, inlineText));
  const trailNote = <TrailNote program="kubelet" hosts={[host]} />;
  return (
    <>
      <div className={css.title} style={boxStyle(title)}>
        <b translate="no">
          {icons}
          {name}
        </b>
        {fitted.map((chip) => (
          <PlacedChip key={chip.id} chip={chip} size={chipText} />
        ))}
        <Notes notes={inline} room={afterChips - inlineTrail} size={inlineText} />
        {inlineTrail > 0 && trailNote}
        <AddOns pods={addOns} host={host} look={look} room={afterChips - used} {...marks} />
      </div>
      {noteLine && (
        <div className={css.title} style={boxStyle(noteLine)}>
          <Notes notes={notes} room={noteLine.width - trail} size={TEXT.note} />
          {trailNote}
        </div>
      )}
    </>
  );
}

const fitNotes = (notes: readonly Note[], room: number, size: number) =>
  fitLine(notes, room + SEPARATOR, size, () => SEPARATOR);

/** The tooltip has every note in full. */
function Notes({ notes, room, size }: { notes: readonly Note[]; room: number; size: number }): ReactNode {
  return (
    <div title={notes.map(({ texts }) => texts[0]).join('\n') || undefined} style={{ fontSize: size }}>
      {fitNotes(notes, room, size).map(({ text, isBad }, i) => (
        <span key={i} data-bad={isBad || undefined}>
          {text}
        </span>
      ))}
    </div>
  );
}
