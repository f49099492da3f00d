import { useLayoutEffect, useMemo, useRef, useState, type ReactNode, type RefObject } from 'react';
import { NO_VISITS } from '../../observe/model/fold-traffic.ts';
import { lastAt } from '../../observe/model/ring.ts';
import { thousands } from '../../observe/selectors/time-text.ts';
import { SECOND } from '../../sim/env.ts';
import { useRun, useRunState, useTrace } from '../session/use-run.ts';
import { batchesBetween, countOf, countText, dotsOf, HARMS, unitFor, visitTotals, type Batch } from './damage.ts';
import { PileMenu } from './pile-menu.tsx';
import css from './pile.module.css';

/** The distance between two dots, in em. A full jar first gets smaller dots, and then a dot stands for several requests. */
const PITCHES = { large: 1.2, small: 0.72 };

/** The visitors' bad requests up to the playhead. It fills its parent's box, and shows nothing until the first one. */
export function Pile(): ReactNode {
  const harmed = useTrace(({ model }) => {
    const { failed, rejected, slow } = visitTotals(model.world);
    return failed + rejected + slow;
  });
  return harmed === 0 ? null : <FilledPile harmed={harmed} />;
}

function FilledPile({ harmed }: { readonly harmed: number }): ReactNode {
  const run = useRun();
  const emptyings = useRunState((state) => state.pileEmptyings);
  const emptied = useTrace(({ status }) => lastAt(emptyings, status.now));
  const batches = useMemo(() => {
    void harmed;
    const { world, history } = run.trace.getState().model;
    return batchesBetween(history.visits, emptied?.totals ?? NO_VISITS, visitTotals(world));
  }, [run, emptied, harmed]);
  const counts = HARMS.map((harm) => ({ harm, count: countOf(batches, harm) })).filter(({ count }) => count > 0);
  const jar = useRef<HTMLSpanElement>(null);
  const { width, height } = useSizeInEm(jar);
  const capacityAt = (pitch: number): number => Math.floor(width / pitch) * Math.floor(height / pitch);
  const sizes = counts.map(({ count }) => count);
  const pitch = unitFor(sizes, capacityAt(PITCHES.large)) === 1 ? PITCHES.large : PITCHES.small;
  const unit = capacityAt(pitch) === 0 ? undefined : unitFor(sizes, capacityAt(pitch));
  const summary = counts.map(({ harm, count }) => countText(harm, count)).join(', ') || '0 failed';
  return (
    <PileMenu summary={summary} batches={batches} wasEmptied={emptied !== undefined}>
      <span className={css.jar}>
        <span ref={jar} style={Object.fromEntries([['--pitch', `${pitch}em`]])}>
          {unit !== undefined && dotsOf(batches, unit).map((batch, i) => <Dot key={i} batch={batch} />)}
        </span>
      </span>
      <span className={css.counts}>
        {counts.length === 0 && summary}
        {counts.map(({ harm, count }) => (
          <b key={harm} data-harm={harm}>
            {counts.length > 1 && <i data-harm={harm} />}
            {countText(harm, count)}{' '}
          </b>
        ))}
        {unit !== undefined && unit > 1 && <span>1 dot = {thousands(unit)}</span>}
      </span>
    </PileMenu>
  );
}

function Dot({ batch }: { readonly batch: Batch }): ReactNode {
  const { trace } = useRun();
  // Older dots are already there when the view opens or the playhead jumps.
  const [drops] = useState(() => {
    const { running, now } = trace.getState().status;
    return running && now - batch.until < SECOND;
  });
  return <i data-harm={batch.harm} data-drops={drops || undefined} />;
}

function useSizeInEm(element: RefObject<HTMLElement | null>): { width: number; height: number } {
  const [size, setSize] = useState({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      if (entry === undefined) return;
      const em = parseFloat(getComputedStyle(entry.target).fontSize);
      setSize({ width: entry.contentRect.width / em, height: entry.contentRect.height / em });
    });
    if (element.current !== null) observer.observe(element.current);
    return () => observer.disconnect();
  }, [element]);
  return size;
}
