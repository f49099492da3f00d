import type { ReactNode } from 'react';
import { addCounts, NO_VISITS, RECENT_SECONDS, totalOf } from '../../observe/model/fold-traffic.ts';
import type { VisitCounts } from '../../observe/model/world.ts';
import { recentCounts } from '../../observe/selectors/load.ts';
import { thousands } from '../../observe/selectors/time-text.ts';
import { SECOND } from '../../sim/env.ts';
import { Pile } from '../pile/pile.tsx';
import { useWorld } from '../session/use-world.ts';
import { isRush, rateOf } from '../stores/rush.ts';
import css from './cards.module.css';
import { objectAt, useChoose } from './choose.ts';
import type { Card } from './model.ts';
import { rateText, useRateSlider } from './rate-slider.ts';

/** A failure counts as news for this long. */
const RECENT = 5 * SECOND;

/** It counts single visits. In a rush, it shows their rate and the shares of their results. */
export function VisitorsCard({ card }: { readonly card: Card }): ReactNode {
  const world = useWorld('traffic', 'machines');
  const urls = card.visits.map(({ url }) => url);
  const totals = urls.flatMap((url) => world.visits.get(url) ?? []);
  const [failure] = totals.flatMap(({ lastFailure }) => lastFailure ?? []).sort((a, b) => b.at - a.at);
  const [slow] = totals.flatMap(({ lastSlow }) => lastSlow ?? []).sort((a, b) => b.at - a.at);
  const isFailing = failure !== undefined && world.now - failure.at < RECENT;
  const isSlow = !isFailing && slow !== undefined && world.now - slow.at < RECENT;
  const trouble = isSlow ? slow : (failure ?? slow);
  const choose = useChoose(trouble === undefined ? objectAt(card.key) : { kind: 'request', id: trouble.cause });
  const visitors = world.visitors.filter(({ url }) => urls.includes(url));
  const slider = useRateSlider(visitors[0], world.now);
  const rate = rateText(visitors.slice(1).reduce((sum, visit) => sum + rateOf(visit), slider?.rate ?? 0));
  const rushes = visitors.some(isRush);
  const name = /^https?:\/\/([a-z][^:/]*)/.exec(urls[0] ?? '')?.[1];
  return (
    <div
      className={css.card}
      data-anchor={card.id}
      data-card="visitors"
      data-bad={isFailing || undefined}
      data-slow={isSlow || undefined}
    >
      <button {...choose} title={urls.join('\n')}>
        <small>{slider === undefined ? 'Visitors, stopped' : rushes ? 'Visitors' : `Visitors · ${rate}/s`}</small>{' '}
        {name !== undefined && <small translate="no">{name}</small>}{' '}
        {rushes ? (
          <Shares rate={rate} {...urls.map((url) => recentCounts(world, url)).reduce(addCounts)} />
        ) : (
          <span>
            <strong>{thousands(totals.reduce(addCounts, NO_VISITS).served)}</strong> served{' '}
          </span>
        )}
        {isFailing && !rushes && (
          <small data-bad> {failure.status === 0 ? 'no response' : `error ${failure.status}`}</small>
        )}
      </button>
      <div className={css.pile}>
        <Pile urls={urls} showsEmpty />
      </div>
      {slider !== undefined && <input className={css.rate} {...slider.input} />}
    </div>
  );
}

function Shares({ rate, ...counts }: VisitCounts & { readonly rate: string }): ReactNode {
  const { slow, rejected, failed } = counts;
  const all = totalOf(counts);
  const share = (count: number): string =>
    all === 0 ? '–' : `${count && (Math.round((100 * count) / all) || '< 1')} %`;
  return (
    <>
      <span className={css.perSecond}>
        <strong>{rate}</strong> <small>per second</small>
      </span>{' '}
      <span data-slow={slow > 0 || undefined}>
        <b>{share(slow)}</b> slow
      </span>{' '}
      {rejected > 0 && (
        <span data-bad>
          <b>{share(rejected)}</b> got 4xx{' '}
        </span>
      )}
      <span data-bad={failed > 0 || undefined}>
        <b>{share(failed)}</b> failed
      </span>{' '}
      <small>in the last {RECENT_SECONDS} s</small>
    </>
  );
}
