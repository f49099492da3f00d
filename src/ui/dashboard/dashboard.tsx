import { useRef, type KeyboardEvent, type ReactNode } from 'react';
import { onEscape } from '../commands/keyboard.ts';
import { ACTIONS, keyName } from './actions.ts';
import type { Cluster } from './cluster.ts';
import { placeOf, useDashboard } from './dashboard-store.ts';
import css from './dashboard.module.css';
import { press } from './keys.ts';
import { List } from './list.tsx';
import { TextView } from './text-view.tsx';
import { QuestionBar, SaidBar, Toolbar } from './toolbar.tsx';
import { useKinds, useLostFocus } from './use-cluster.ts';

interface DashboardProps {
  readonly cluster: Cluster;
  /** Without changes, no button or key can harm the cluster. */
  readonly readOnly: boolean;
  /** It fills the page. */
  readonly roomy: boolean;
  /** The reason why the API server cannot answer now. */
  readonly waits?: ReactNode;
  /** Called when Esc has nothing more to leave. */
  readonly leave?: (() => void) | undefined;
}

/** An ordinary client of the API: it knows the cluster from discovery, tables and watches alone, and fails when the API fails. */
export function Dashboard({ cluster, readOnly, roomy, waits, leave }: DashboardProps): ReactNode {
  const kinds = useKinds(cluster);
  const place = useDashboard(placeOf);
  const question = useDashboard((state) => state.question);
  const said = useDashboard((state) => state.said);
  const help = useDashboard((state) => state.help);
  const namespace = useDashboard((state) => state.namespace);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || !press(event, { cluster, kinds: kinds.all, readOnly })) return;
    event.preventDefault();
    event.stopPropagation();
  };
  const goBack = (): void => {
    if (!useDashboard.getState().back()) leave?.();
  };
  return (
    <section
      className={css.dashboard}
      aria-label="dashboard"
      data-own-keys
      ref={(element) => onEscape(element, goBack)}
      onKeyDown={onKeyDown}
    >
      <Toolbar cluster={cluster} kinds={kinds} readOnly={readOnly} />
      {waits}
      {question !== undefined && (
        <QuestionBar key={JSON.stringify([question.text, question.fields])} question={question} />
      )}
      {question === undefined && said !== undefined && <SaidBar {...said} />}
      {kinds.error !== undefined && <Problem text={kinds.error} />}
      {help ? (
        <Help />
      ) : kinds.all.size === 0 ? (
        kinds.error === undefined && <p className={css.empty}>Waiting for the API server</p>
      ) : place.view === 'text' ? (
        <TextView key={place.argv.join(' ')} cluster={cluster} place={place} kinds={kinds.all} />
      ) : (
        <List
          // A changed definition may have other columns.
          key={JSON.stringify([place, namespace, kinds.custom.get(place.type)])}
          cluster={cluster}
          place={place}
          kinds={kinds.all}
          roomy={roomy}
        />
      )}
    </section>
  );
}

export function Problem({ text }: { readonly text: string }): ReactNode {
  return (
    <p className={css.problem} role="alert">
      {text}
    </p>
  );
}

const KEYS: readonly (readonly [string, string])[] = [
  [':', 'go to a kind: po, deploy, svc, ns …; all: objects of all kinds'],
  ['/', 'filter; !text excludes, -l app=web selects by label'],
  ['Enter', 'open'],
  ['Esc [', 'back'],
  ['-', 'previous list'],
  ['0 1', 'all namespaces, default'],
  ['Space', 'mark rows to delete, restart or scale together'],
  ['Ctrl + Space', 'mark up to here'],
  ['Ctrl + \\', 'unmark all'],
  ['w', 'wide columns'],
  ['Shift + N A S R T O P C M', 'sort by name, age, status, ready, restarts, node, namespace, CPU, memory'],
  ['j k g G', 'down, up, first, last'],
  ['Shift + J', 'go to the owner'],
  ['o', 'go to the Pod’s node'],
  ['c n', 'copy the name or namespace'],
  ['Ctrl + K', 'delete a Pod immediately'],
];

function Help(): ReactNode {
  const element = useRef<HTMLDListElement>(null);
  useLostFocus(element);
  return (
    <dl ref={element} className={css.help} data-list tabIndex={0} aria-label="keys">
      {KEYS.map(([key, text]) => (
        <div key={key}>
          <dt>
            <kbd translate="no">{key}</kbd>
          </dt>
          <dd>{text}</dd>
        </div>
      ))}
      {ACTIONS.map(({ key, word }) => (
        <div key={word}>
          <dt>
            <kbd translate="no">{keyName(key)}</kbd>
          </dt>
          <dd>{word}</dd>
        </div>
      ))}
    </dl>
  );
}
