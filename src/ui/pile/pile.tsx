import { useLayoutEffect, useMemo, useRef, useState, type ReactNode, type RefObject } from 'react';
import { NO_VISITS } from '../../observe/model/fold-traffic.ts';
import { lastAt } from '../../observe/model/ring.ts';
import { thousands } from '../../observe/selectors/time-text.ts';
import { SECOND } from '../../sim/env.ts';
import { useRun, useRunState, useTrace } from '../session/use-run.ts';
import { batchesOf, countOf, countText, dotsOf, HARMS, totalsOf, unitFor, type Batch } from './damage.ts';
import { PileMenu } from './pile-menu.tsx';
import css from './pile.module.css';

/** The distance between two dots, in em. A full jar first gets smaller dots, and then a dot stands for several requests. */
export const PITCHES = [1.2, 0.85, 0.6];
const LEAST_PITCH = Math.min(...PITCHES);
const NOTHING = countText('failed', 0);

interface Props {
  /** The addresses whose requests count. Default: all. */
  readonly urls?: readonly string[];
  /** The jar is already there before the first bad request. */
  readonly showsEmpty?: boolean;
}

/** The visitors' bad requests up to the playhead. It fills its parent's box. */
export function Pile({ urls, showsEmpty = false }: Props): ReactNode {
  const harmed = useTrace(({ model }) => {
    const { failed, rejected, slow } = totalsOf(model.world.visits, urls);
    return failed + rejected + slow;
  });
  if (harmed > 0) return <FilledPile key={urls?.join()} urls={urls} harmed={harmed} />;
  return (
    showsEmpty && (
      <div className={css.pile}>
        <span className={css.jar} />
        <span className={css.counts}>{NOTHING}</span>
      </div>
    )
  );
}

function FilledPile({ urls, harmed }: { readonly urls: Props['urls']; readonly harmed: number }): ReactNode {
  const run = useRun();
  const emptyings = useRunState((state) => state.pileEmptyings);
  const emptied = useTrace(({ status }) => lastAt(emptyings, status.now));
  const batches = useMemo(() => {
    const { world, history } = run.trace.getState().model;
    const before = emptied === undefined ? NO_VISITS : totalsOf(emptied.visits, urls);
    return batchesOf(history, before, totalsOf(world.visits, urls), urls);
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the model is mutable: the count tells that it changed, and the key stands for the addresses
  }, [run, emptied, harmed]);
  const counts = HARMS.map((harm) => ({ harm, count: countOf(batches, harm) })).filter(({ count }) => count > 0);
  const jar = useRef<HTMLSpanElement>(null);
  const { width, height } = useSizeInEm(jar);
  const capacityAt = (pitch: number): number => Math.floor(width / pitch) * Math.floor(height / pitch);
  const sizes = counts.map(({ count }) => count);
  const unit = unitFor(sizes, capacityAt(LEAST_PITCH));
  const dots = capacityAt(LEAST_PITCH) === 0 ? [] : dotsOf(batches, unit);
  const pitch = PITCHES.find((pitch) => dots.length <= capacityAt(pitch)) ?? LEAST_PITCH;
  const summary = counts.map(({ harm, count }) => countText(harm, count)).join(', ') || NOTHING;
  return (
    <PileMenu summary={summary} batches={batches} wasEmptied={emptied !== undefined}>
      <span className={css.jar}>
        <span ref={jar} style={Object.fromEntries([['--pitch', `${pitch}em`]])}>
          {dots.map((batch, i) => (
            <Dot key={i} batch={batch} />
          ))}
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
        {unit > 1 && <span>1 dot = {thousands(unit)}</span>}
      </span>
    </PileMenu>
  );
}

export function Dot({ batch }: { readonly batch: Batch }): ReactNode {
  const { trace } = useRun();
  // Older dots are already there when the view opens or the playhead jumps.
  const [drops] = useState(() => {
    const { running, now } = trace.getState().status;
    return running && now - batch.until < SECOND;
  });
  return <i data-harm={batch.harm} data-drops={drops || undefined} />;
}

export function useSizeInEm(element: RefObject<HTMLElement | null>): { width: number; height: number } {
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
