import { memo, type CSSProperties, type ReactNode } from 'react';
import type { Box, Size } from '../../stores/map-layout.ts';
import type { ShownPod } from '../../selectors/pod-status.ts';
import { notesOf } from '../card-notes.ts';
import { fitChips, SMALL_CHIP_TEXT, type MapChip } from '../chip-places.ts';
import { faultIconsOf, PlacedChip } from '../chips.tsx';
import type { MachineView } from '../map-view.ts';
import { machineProps, type Marks } from '../marks.ts';
import type { PodGrid } from '../pod-grid.ts';
import { PodSquares, type PodLook } from '../pod-squares.tsx';
import { fitLine, textWidth, totalWidth } from '../text-fit.ts';
import { NodeDetail } from './node-detail.tsx';
import { isTainted, newsOf, nodeNotes, percent, requestsOn, shortNames } from './node-words.ts';
import { NAMED_NODE } from './zone-layout.ts';
import css from './zones.module.css';

export interface GroupedLook extends PodLook {
  readonly sort: (pods: readonly ShownPod[]) => ShownPod[];
}

interface Props extends Marks, Size {
  readonly view: MachineView;
  readonly look: GroupedLook;
  readonly chips: readonly MapChip[] | undefined;
  /** The distance between two Pods, which is the same on all nodes. */
  readonly pitch: number;
  readonly isZoomed: boolean;
}

const MAX_PITCH = 24;
const MIN_WIDTH_FOR_NOTES = 130;
const MIN_HEIGHT_FOR_CHIP = 44;

/** The font size of the name, which is 0 if there is no room for it, and the area of the Pods. */
export function tileParts({ width, height }: Size): { font: number; padding: number; pods: Box } {
  const font =
    height < NAMED_NODE.height ? 0 : Math.min(18, Math.max(11, Math.round(Math.min(8.5 + height / 12, width / 10))));
  const padding = height < MIN_HEIGHT_FOR_CHIP || width < MIN_WIDTH_FOR_NOTES ? 3 : 9;
  const top = font === 0 ? 2 : Math.round(font * (padding === 3 ? 1.45 : 1.8));
  return { font, padding, pods: { x: padding, y: top, width: width - 2 * padding, height: height - top - 4 } };
}

const gapAt = (pitch: number): number => Math.min(3, Math.ceil(pitch / 7));

/** The largest whole distance at which so many Pods fit. */
export function pitchFor(count: number, { width, height }: Size, most = MAX_PITCH): number {
  let pitch = most;
  const fitting = (length: number): number => Math.floor((length + gapAt(pitch)) / pitch);
  while (pitch > 2 && fitting(width) * fitting(height) < count) pitch--;
  return pitch;
}

export function squaresIn(pods: readonly ShownPod[], area: Box, pitch: number): PodGrid {
  const size = pitch - gapAt(pitch);
  const columns = Math.max(1, Math.floor((area.width + gapAt(pitch)) / pitch));
  const places = pods.map((pod, i) => {
    const [x, y] = [area.x + (i % columns) * pitch, area.y + Math.floor(i / columns) * pitch];
    return { pod, x, y, width: size, height: size, isOnLane: false };
  });
  return { places, hasNames: false };
}

export const NodeTile = memo(function NodeTile(props: Props): ReactNode {
  const { view, look, chips = [], pitch, isZoomed, width, height, ...marks } = props;
  const { node, machine } = view;
  const { font, padding, pods: area } = tileParts({ width, height });
  const pods = look.sort(view.pods);
  const requests = requestsOn(node);
  const facts = [
    ...requests.map(({ name, share }) => `${name} ${percent(share)} requested`),
    ...(node?.taints ?? []).map((taint) => `taint ${taint}`),
  ];
  const notes = notesOf(view, look.stale !== undefined, true, []).map(({ texts }) => texts[0]);
  const hasSigns = font === 0 || width < MIN_WIDTH_FOR_NOTES;
  const found = look.isFound && pods.filter(look.isFound).length;
  return (
    <div
      className={css.node}
      style={{ width, height, '--full': Math.max(0, ...requests.map(({ share }) => share)) } as CSSProperties}
      {...machineProps(view, marks)}
      aria-description={[...(found ? [`${found} highlighted`] : []), ...facts].join(', ')}
      title={isZoomed ? undefined : [machine.name, view.trouble ?? [], notes].flat().join('\n')}
      data-trouble={newsOf(view) !== undefined || view.faults.length > 0 || undefined}
      data-cordoned={(hasSigns && node?.isCordoned) || undefined}
      data-tainted={(hasSigns && isTainted(node)) || undefined}
      data-small={hasSigns || height < MIN_HEIGHT_FOR_CHIP || undefined}
    >
      {isZoomed ? (
        <NodeDetail {...{ view, pods, look, chips, ...marks }} />
      ) : (
        <>
          {font > 0 && (
            <div className={css.head} style={{ fontSize: font, height: area.y, paddingInline: padding }}>
              <Head view={view} chips={height < MIN_HEIGHT_FOR_CHIP ? [] : chips} room={area.width} font={font} />
            </div>
          )}
          <PodSquares
            grid={squaresIn(pods, area, pitchFor(pods.length, area, pitch))}
            host={machine.name}
            look={look}
            {...marks}
          />
        </>
      )}
    </div>
  );
});

interface HeadProps {
  readonly view: MachineView;
  readonly chips: readonly MapChip[];
  readonly room: number;
  readonly font: number;
}

const SEPARATOR = 11;
const ICON = 16;
/** Characters. A name only gets shorter than this to make room for the first note. */
const MIN_NAME = 5;

/** A name that has to be shortened anyway leaves room for two notes. */
function Head({ view, chips, room, font }: HeadProps): ReactNode {
  const notes = nodeNotes(view);
  const names = shortNames(view.machine.shortName ?? view.machine.name);
  const noteFont = Math.max(11, font - 1);
  const fits = (name: string, texts: readonly (string | undefined)[]): boolean =>
    textWidth(name, font) + texts.reduce((sum, text = '') => sum + textWidth(text, noteFont) + SEPARATOR, 0) <= room;
  const [whole = '', ...shortened] = names;
  const leading = notes.slice(0, 2).map(({ texts }) => texts[0]);
  const briefest = [notes[0]?.texts.at(-1)];
  const choices = [
    ...[whole].filter((text) => fits(text, briefest)),
    ...shortened.filter((text) => text.length >= MIN_NAME && fits(text, leading)),
  ];
  const name = choices[0] ?? shortened.find((text) => fits(text, briefest)) ?? names.at(-1) ?? '';
  const beside = room - textWidth(name, font);
  const fitted = fitChips(chips, beside, SMALL_CHIP_TEXT).slice(0, 1);
  const icons = faultIconsOf({ ...view, state: 'on' }, fitted).slice(0, Math.max(0, beside / ICON));
  const untold = fitted[0]?.isOutage ? notes.slice(1) : notes;
  const shown = fitLine(untold, beside - totalWidth(fitted) - icons.length * ICON, noteFont, () => SEPARATOR);
  return (
    <>
      <b translate="no">{name}</b>
      {icons}
      <small style={{ fontSize: noteFont }}>
        {shown.map(({ text, isBad }) => (
          <span key={text} data-bad={isBad || undefined}>
            {text}
          </span>
        ))}
      </small>
      {fitted.map((chip) => (
        <PlacedChip key={chip.id} chip={chip} size={SMALL_CHIP_TEXT} />
      ))}
    </>
  );
}
