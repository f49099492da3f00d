import { useLayoutEffect, useRef, type KeyboardEvent, type ReactNode, type SyntheticEvent } from 'react';
import { create } from 'zustand';
import type { FaultState, World } from '../../observe/model/world.ts';
import { countdown } from '../../observe/selectors/time-text.ts';
import type { Micros } from '../../sim/env.ts';
import { CommandButton } from '../commands/command-button.tsx';
import { CommandMenu } from '../commands/command-menu.tsx';
import { shortText } from '../selectors/fault-text.ts';
import { useTrace } from '../session/use-run.ts';
import { useGuide } from '../stores/guide.ts';
import type { TraceState } from '../stores/trace-store.ts';
import css from './fault-chip.module.css';
import { copyCommand, durationCommands, healCommand, sizeCommands } from './fault-commands.ts';

const drawn = new WeakMap<World, { readonly tick: number; readonly faults: readonly FaultState[] }>();

/**
 * The world changes before its tick does. A status line that read it in between would list a new fault for a moment, until the
 * picture had drawn its chip.
 */
function drawnFaults({ model: { world }, ticks }: TraceState): readonly FaultState[] {
  const known = drawn.get(world);
  if (known?.tick === ticks.faults) return known.faults;
  const faults = [...world.faults.values()];
  drawn.set(world, { tick: ticks.faults, faults });
  return faults;
}

/** The active faults that the page may show. A mystery hides only its own fault, and an exercise hides all. */
export function useShownFaults(): FaultState[] {
  const { faults: active } = useTrace(({ model }) => model.world);
  const faults = useTrace(drawnFaults).filter(({ id }) => active.has(id));
  const isVeiled = useGuide((guide) => guide.veil === 'exercise');
  const hasMystery = useGuide((guide) => guide.hasMystery === true);
  return isVeiled ? [] : faults.filter(({ mystery }) => !hasMystery || mystery === undefined);
}

/** The fault of each chip that users can see in the picture. */
export const useChipsInView = create<ReadonlyMap<Element, string>>()(() => new Map());

function report(chip: Element, id: string | undefined): void {
  const chips = new Map(useChipsInView.getState());
  if (chips.get(chip) === id) return;
  if (id === undefined) chips.delete(chip);
  else chips.set(chip, id);
  useChipsInView.setState(chips, true);
}

/** A chip that the edge of its pane hides more than this is out of view. */
const VISIBLE_SHARE = 0.9;

interface Props {
  /** The key of the fault in `world.faults`. */
  readonly id: string;
  /** Default: the fault in a word or two. */
  readonly text?: string | undefined;
}

/** An active fault on its victim. The view positions it, outside of any button, and may set its `--chip-text` size. */
export function FaultChip({ id, text }: Props): ReactNode {
  const fault = useShownFaults().find((shown) => shown.id === id);
  const element = useRef<HTMLSpanElement>(null);
  const isShown = fault !== undefined;
  useLayoutEffect(() => {
    const chip = element.current;
    if (chip === null) return undefined;
    // The observer answers a frame later, and the status line must not list the fault in between.
    report(chip, id);
    const observer = new IntersectionObserver(
      (entries) => report(chip, (entries.at(-1)?.intersectionRatio ?? 0) >= VISIBLE_SHARE ? id : undefined),
      { threshold: VISIBLE_SHARE },
    );
    observer.observe(chip);
    return () => {
      observer.disconnect();
      // After Heal, the keyboard goes on from the victim.
      if (chip.querySelector(':focus-visible')) chip.closest<HTMLElement>('[tabindex]')?.focus();
      report(chip, undefined);
    };
  }, [id, isShown]);
  return fault && <Chip ref={element} fault={fault} text={text ?? shortText(fault)} />;
}

/** React also passes the events of the chip's menu to the victim. Radix needs its presses to reach the document. */
function keepPress(event: SyntheticEvent): void {
  if (event.currentTarget.contains(event.target as Node)) event.stopPropagation();
}

function keepKey(event: KeyboardEvent): void {
  const isInMenu = !event.currentTarget.contains(event.target as Node);
  if (isInMenu || event.defaultPrevented || event.key === 'Enter' || event.key === ' ') event.stopPropagation();
}

interface ChipProps {
  readonly fault: FaultState;
  readonly text: string;
  readonly ref?: React.Ref<HTMLSpanElement>;
}

export function Chip({ fault, text, ref }: ChipProps): ReactNode {
  const heal = healCommand(fault);
  return (
    <span
      ref={ref}
      className={`${css.chip} nodrag nopan nokey`}
      data-fault-chip={fault.id}
      onPointerDown={keepPress}
      onClick={(event) => event.stopPropagation()}
      onKeyDown={keepKey}
    >
      <CommandMenu
        label={fault.text.includes(text) ? `Change: ${fault.text}` : `${text}. Change: ${fault.text}`}
        className={css.size}
        note={fault.text}
        groups={[
          { heading: 'Size', isRow: true, commands: sizeCommands(fault) },
          { heading: 'Heal after', isRow: true, commands: durationCommands(fault) },
          [copyCommand(fault)],
        ]}
      >
        {text}
      </CommandMenu>
      <CommandButton command={heal} className={css.heal} aria-label={heal.name}>
        <TimeLeft until={fault.healsAt} /> <u>Heal</u>
      </CommandButton>
    </span>
  );
}

/** Follows the playhead. It is no live region, so screen readers don't read every second. */
export function TimeLeft({ until }: { readonly until: Micros | undefined }): ReactNode {
  const left = useTrace(({ status }) => until && countdown(until - status.now));
  return until !== undefined && <time className={css.left}>{left}</time>;
}
