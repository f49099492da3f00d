import { useState, type ReactNode } from 'react';
import { addressesOf, visitOf, type Address } from '../selectors/addresses.ts';
import { instant, span } from '../../observe/selectors/time-text.ts';
import { useRun, useRunState } from '../session/use-run.ts';
import { resultOf } from '../../api/visitors.ts';
import { useSlowTick } from '../session/use-world.ts';
import css from '../widgets/panes/dock.module.css';
import { Visitors } from './visitors.tsx';

const SHOWN = 30;
const MARKS = { served: '', slow: css.slow, rejected: css.lost, failed: css.lost };

/** People on the internet open addresses of the cluster. Answers are untrusted, so they are shown as plain text. */
export function Internet(): ReactNode {
  const run = useRun();
  useSlowTick(2);
  const machines = useRunState((state) => state.machines);
  const { world, history } = run.trace.getState().model;
  const { select } = run.view.getState();
  const answers = history.answers.items.slice(-SHOWN).reverse();
  return (
    <div className={css.scroll}>
      <VisitForm addresses={addressesOf(world, machines)} />
      <Visitors visitors={world.visitors} answers={history.answers.items} now={world.now} />
      {answers.length === 0 && (
        <p className={css.empty}>
          No requests yet. From here you can call a NodePort or LoadBalancer Service, once or repeatedly.
        </p>
      )}
      {answers.map((answer) => (
        <article key={`${answer.at} ${answer.cause ?? ''}`} className={css.answer}>
          <button
            type="button"
            className={`${css.request} ${MARKS[resultOf(answer)]}`}
            title="Show its path through the cluster"
            onClick={() => select({ kind: 'request', id: answer.cause ?? '' })}
          >
            <time className={css.mono}>{instant(answer.at)}</time> <span translate="no">{answer.url}</span>{' '}
            <b>{answer.error ?? answer.status ?? 'connected'}</b>{' '}
            <span className={css.mono}>
              in {span(answer.took)}
              {resultOf(answer) === 'slow' && ', slow'}
              {answer.retries && `, ${answer.retries.count + 1} attempts`}
            </span>
          </button>
          {answer.body !== undefined && (
            <pre translate="no" tabIndex={0}>
              {answer.body}
            </pre>
          )}
        </article>
      ))}
    </div>
  );
}

/** Milliseconds between regular visits. */
const INTERVALS = [
  [0, 'once'],
  [500, 'every 500 ms'],
  [1_000, 'every second'],
  [5_000, 'every 5 s'],
] as const;

function VisitForm({ addresses }: { readonly addresses: readonly Address[] }): ReactNode {
  const run = useRun();
  const [typed, setUrl] = useState<string>();
  const [every, setEvery] = useState(0);
  const url = typed ?? addresses[0]?.url ?? '';
  return (
    <form
      className={css.visit}
      onSubmit={(event) => {
        event.preventDefault();
        setUrl(url);
        const visit = visitOf(url.trim(), addresses);
        if (visit.url !== '') void run.control.visit(every === 0 ? visit : { ...visit, every });
      }}
    >
      <select
        aria-label="suggestions"
        value=""
        onChange={(event) => setUrl(event.target.value)}
        disabled={addresses.length === 0}
      >
        <option value="">{addresses.length === 0 ? 'no address yet' : 'addresses'}</option>
        {addresses.map((address) => (
          <option key={address.label} value={address.url}>
            {address.label}
          </option>
        ))}
      </select>
      <input
        aria-label="address"
        placeholder="http://10.0.0.21:30080/"
        value={url}
        onChange={(event) => setUrl(event.target.value)}
        spellCheck={false}
      />
      <select aria-label="how often" value={every} onChange={(event) => setEvery(Number(event.target.value))}>
        {INTERVALS.map(([interval, text]) => (
          <option key={interval} value={interval}>
            {text}
          </option>
        ))}
      </select>
      <button type="submit" className={css.button}>
        Open
      </button>
    </form>
  );
}
