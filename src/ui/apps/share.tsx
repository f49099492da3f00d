import type { ReactNode } from 'react';
import { countsOf } from './gateways.ts';
import type { Share } from './model.ts';
import { percentText } from '../../explain/gateway-state.ts';
import { useTrace } from '../session/use-run.ts';
import { useTick } from '../session/use-world.ts';
import css from './cards.module.css';

/** One backend of a split. The mark is its wanted share, and the bar is the share that its pods have answered. */
export function ShareLine({ name, share }: { readonly name: string; readonly share: Share }): ReactNode {
  useTick('traffic');
  const history = useTrace((state) => state.model.history);
  const { total, arrived, failed } = countsOf(history, share);
  return (
    <span className={css.share} data-share={name}>
      {' '}
      <span>{name}</span> <b>{percentText(share.percent)}</b>{' '}
      <span className={css.meter} data-failing={failed > 0 || undefined}>
        <i style={{ width: `${total === 0 ? 0 : (arrived * 100) / total}%` }} />
        <i style={{ left: `${share.percent}%` }} />
      </span>
      <small>
        {total === 0 ? 'no requests yet' : `got ${arrived} of ${total}`}
        {failed > 0 && <span data-bad> · {failed} failed</span>}
      </small>
    </span>
  );
}
