import { useRef, useState, type ComponentProps } from 'react';
import { MAX_RATE } from '../../api/visitors.ts';
import type { RegularVisit } from '../../observe/model/world.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import { visitCommand } from '../selectors/command-lines.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { useRun } from '../session/use-run.ts';
import { rateOf } from '../stores/rush.ts';

/** Visits a second. Each has an interval of whole milliseconds. */
const RATES = [0.5, 1, 2, 4, 5, 8, 10, 20, 25, 40, 50, 100, 125, MAX_RATE];
/** The slider returns to the real rate if its command has had no effect within this time. */
const PATIENCE = 2 * SECOND;

export const rateText = (rate: number): string => String(rate < 10 ? Number(rate.toPrecision(2)) : Math.round(rate));

interface Typed {
  readonly rate: number;
  readonly at: Micros;
  readonly before: RegularVisit;
}

/** A slider for the rate of regular visits. It types one command when the pointer or the key is released. */
export function useRateSlider(visit: RegularVisit | undefined, now: Micros) {
  const run = useRun();
  const isHeld = useRef(false);
  const [dragged, setDragged] = useState<number>();
  const [typed, setTyped] = useState<Typed>();
  if (visit === undefined) return undefined;
  const settled = typed?.before === visit && now >= typed.at && now < typed.at + PATIENCE ? typed.rate : rateOf(visit);
  const rate = dragged ?? settled;
  const type = (wanted: number): void => {
    setDragged(undefined);
    if (wanted === settled) return;
    setTyped({ rate: wanted, at: now, before: visit });
    runInTerminal(run, [visitCommand(visit, 1_000 / wanted)]);
  };
  const hold = (): void => void (isHeld.current = true);
  const release = (): void => {
    isHeld.current = false;
    type(rate);
  };
  const input: ComponentProps<'input'> = {
    type: 'range',
    max: RATES.length - 1,
    value: RATES.findIndex((one) => one >= rate),
    title: `Types into the terminal:\n${visitCommand(visit, Math.round(1_000 / rate))}`,
    'aria-label': `request rate for ${visit.url}`,
    'aria-valuetext': `${rateText(rate)} per second`,
    // A screen reader changes the value without a pointer or a key.
    onChange: ({ target }) => (isHeld.current ? setDragged : type)(RATES[target.valueAsNumber] ?? rate),
    onPointerDown: hold,
    onKeyDown: hold,
    onPointerUp: release,
    onPointerCancel: release,
    onKeyUp: release,
    onBlur: release,
  };
  return { rate, input };
}
