import type { ReactNode } from 'react';
import { pathOf } from '../../graph/explanations/request-path.ts';
import { useSlowTick } from '../../stores/use-world.ts';
import { useRun } from '../../session/use-run.ts';
import css from './inspector.module.css';
import { Moment } from './moment.tsx';

/** The way of a request: first its result, then each hop in the order of its time. */
export function RequestTab({ id }: { readonly id: string }): ReactNode {
  const run = useRun();
  useSlowTick(5);
  const { model, live } = run.trace.getState();
  const { world, history } = model;
  const path = pathOf(world, history, id);
  if (path === undefined && pathOf(live.model.world, live.model.history, id) !== undefined)
    return <p className={css.empty}>At this moment, the request has not been sent yet.</p>;
  if (path === undefined) return <p className={css.empty}>The packets of this request are no longer recorded.</p>;
  const { title, says, details, bad, steps } = path;
  return (
    <>
      <section className={`${css.now} ${bad ? '' : css.fine}`} aria-label="answer">
        <p>
          <b>{says}</b>
        </p>
        {[...new Set([...details, title])].map((text) => (
          <p key={text} className={css.asideText}>
            {text}
          </p>
        ))}
      </section>
      <ol className={css.chain} aria-label="path of the request">
        {steps.map(({ at, who, does, detail, bad: isBad }, i) => (
          <li key={`${at} ${i}`} className={isBad === true ? css.fault : ''}>
            <p>
              <span>
                <b>{who}</b> {does}
                {detail !== undefined && <i className={css.detail}>{detail}</i>}
              </span>
              <Moment at={at} />
            </p>
          </li>
        ))}
      </ol>
    </>
  );
}
