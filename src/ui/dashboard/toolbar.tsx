import { useState, type ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { ApiResource } from '../../cli/kubectl/discovery.ts';
import { compareStrings } from '../../lib/order.ts';
import { onEscape } from '../commands/keyboard.ts';
import { actionsFor, keyName } from './actions.ts';
import type { Cluster } from './cluster.ts';
import { create } from './create.ts';
import {
  EVERYTHING,
  KINDS,
  OVERVIEW,
  placeOf,
  targetsOf,
  useDashboard,
  type ListPlace,
  type Question,
} from './dashboard-store.ts';
import css from './dashboard.module.css';
import { pluralOf } from './listing.ts';
import { useTable, type Kinds } from './use-cluster.ts';

interface ToolbarProps {
  readonly cluster: Cluster;
  readonly kinds: Kinds & { readonly refresh: () => void };
  readonly readOnly: boolean;
}

/** Where the user is, what is shown of it, and what can be done with the chosen object. */
export function Toolbar({ cluster, kinds, readOnly }: ToolbarProps): ReactNode {
  const place = useDashboard(placeOf);
  const deep = useDashboard(({ places }) => places.length > 1);
  const { set, back } = useDashboard.getState();
  const bar = useDashboard((state) => state.bar);
  const namespaces = kinds.all.get('namespaces');
  return (
    <div className={css.toolbar}>
      {deep && (
        <button type="button" className={css.tool} title="Back (Esc)" onClick={back}>
          ‹ Back
        </button>
      )}
      {bar === 'command' ? (
        <CommandBar kinds={kinds} />
      ) : place.view === 'list' ? (
        <>
          <KindChoice kinds={kinds} place={place} />
          {namespaces !== undefined && place.type !== KINDS && (
            <NamespaceChoice cluster={cluster} resource={namespaces} />
          )}
          <Filter place={place} />
          {!readOnly && (
            <CreateButton cluster={cluster} resource={kinds.all.get(place.type) ?? kinds.all.get('deployments.apps')} />
          )}
        </>
      ) : (
        <b className={css.title}>
          {place.title} <span translate="no">{place.about.name}</span>
        </b>
      )}
      <Actions cluster={cluster} kinds={kinds.all} readOnly={readOnly} />
      <button type="button" className={css.tool} title="Keys (?)" aria-label="Keys" onClick={() => set({ help: true })}>
        ?
      </button>
    </div>
  );
}

/** A list of several kinds offers a Deployment. */
function CreateButton({
  cluster,
  resource,
}: {
  readonly cluster: Cluster;
  readonly resource: ApiResource | undefined;
}): ReactNode {
  const canCreate = resource?.verbs.includes('create') === true;
  return (
    <button
      type="button"
      className={`${css.tool} ${css.create}`}
      disabled={!canCreate}
      title={canCreate ? `Open a new ${resource.kind} in the editor` : "Objects of this kind can't be created"}
      onClick={() => resource && void create(cluster, resource)}
    >
      Create
    </button>
  );
}

const FIRST = ['pods', 'deployments.apps', 'services', 'nodes', 'configmaps', 'secrets', 'jobs.batch', 'events'];

function KindChoice({
  kinds: { all: kinds, custom },
  place,
}: {
  readonly kinds: Kinds;
  readonly place: ListPlace;
}): ReactNode {
  const others = [...kinds.keys()].filter((type) => !FIRST.includes(type)).sort(compareStrings);
  const added = others.filter((type) => custom.has(type));
  const option = (type: string): ReactNode => {
    const resource = kinds.get(type);
    return resource === undefined ? null : (
      <option translate="no" key={type} value={type}>
        {pluralOf(resource, kinds)}
      </option>
    );
  };
  return (
    <select
      aria-label="kind"
      title="Kind (:)"
      value={place.type}
      onChange={({ target }) => {
        useDashboard.getState().go({ view: 'list', type: target.value });
        focusList(target);
      }}
    >
      <option value={OVERVIEW}>Workloads</option>
      {FIRST.map(option)}
      <option value={KINDS}>All kinds, with counts</option>
      <option value={EVERYTHING}>Objects of all kinds</option>
      {added.length > 0 && <optgroup label="custom kinds">{added.map(option)}</optgroup>}
      <optgroup label="other kinds">{others.filter((type) => !custom.has(type)).map(option)}</optgroup>
    </select>
  );
}

/** After a choice or a cancelled question, the keys work on the list, and not on the map. */
function focusList(from: HTMLElement): void {
  const dashboard = from.closest('section');
  requestAnimationFrame(() => dashboard?.querySelector<HTMLElement>('[data-list]')?.focus());
}

/** After Escape in this element, the list has the keyboard. The dashboard then goes back. */
function returnsToList(element: HTMLElement | null): void {
  onEscape(element, (from) => {
    focusList(from);
    return false;
  });
}

function NamespaceChoice({
  cluster,
  resource,
}: {
  readonly cluster: Cluster;
  readonly resource: ApiResource;
}): ReactNode {
  const { rows } = useTable(cluster, resource, '');
  const chosen = useDashboard((state) => state.namespace);
  const names = [...rows.values()].map(({ object }) => object.metadata.name ?? '');
  const all = [...new Set([...names, ...(chosen === '' ? [] : [chosen])])].sort(compareStrings);
  return (
    <select
      aria-label="namespace"
      title="Namespace (0: all)"
      value={chosen}
      onChange={({ target }) => useDashboard.getState().set({ namespace: target.value, chosen: undefined })}
    >
      <option value="">all namespaces</option>
      {all.map((name) => (
        <option translate="no" key={name}>
          {name}
        </option>
      ))}
    </select>
  );
}

function Filter({ place }: { readonly place: ListPlace }): ReactNode {
  const filter = useDashboard((state) => state.filter);
  const wanted = useDashboard((state) => state.bar === 'filter');
  const { set, go } = useDashboard.getState();
  return (
    <>
      {place.of !== undefined && <span className={css.of}>of {place.of}</span>}
      {place.labels !== undefined && place.of === undefined && (
        <span translate="no" className={css.of}>
          {place.labels}
        </span>
      )}
      <input
        // It takes the keyboard when the user presses its key.
        key={String(wanted)}
        autoFocus={wanted}
        type="search"
        aria-label="filter"
        placeholder="Filter  /"
        value={filter}
        onChange={({ target }) => set({ filter: target.value })}
        onBlur={() => set({ bar: undefined })}
        ref={returnsToList}
        onKeyDown={({ key, currentTarget }) => {
          if (key !== 'Enter' && key !== 'ArrowDown') return;
          const labels = /^-l\s*(\S.*)$/.exec(filter)?.[1];
          if (labels !== undefined) go({ ...place, labels: labels.trim(), of: undefined });
          focusList(currentTarget);
        }}
      />
    </>
  );
}

/** `:` and a kind, as in k9s. A namespace may follow. */
function CommandBar({ kinds }: { readonly kinds: ToolbarProps['kinds'] }): ReactNode {
  const { set, go } = useDashboard.getState();
  const all = [...kinds.all];
  const find = (word: string): string | undefined => {
    if ([OVERVIEW, KINDS, EVERYTHING].includes(word)) return word;
    if (['wk', 'workload'].includes(word)) return OVERVIEW;
    if (word === 'all') return EVERYTHING;
    const named = all.find(([type, { plural, singular, shortNames, kind }]) =>
      [type, plural, singular, kind.toLowerCase(), ...shortNames].includes(word),
    );
    return named?.[0] ?? all.find(([type]) => word !== '' && type.startsWith(word))?.[0];
  };
  return (
    <>
      <input
        autoFocus
        aria-label="command"
        placeholder="kind and namespace: po kube-system"
        list="dashboard-kinds"
        className={css.command}
        onBlur={() => set({ bar: undefined })}
        ref={returnsToList}
        onKeyDown={({ key, currentTarget }) => {
          if (key !== 'Enter') return;
          const [word = '', namespace] = currentTarget.value.trim().toLowerCase().split(/\s+/);
          const type = find(word);
          if (type === undefined) {
            const text = `error: the server doesn't have a resource type "${word}"`;
            set({ bar: undefined, said: { command: `:${word}`, text, bad: true } });
            // It may be new.
            kinds.refresh();
          } else {
            if (namespace !== undefined) set({ namespace: namespace === 'all' ? '' : namespace });
            go({ view: 'list', type });
          }
          focusList(currentTarget);
        }}
      />
      <datalist id="dashboard-kinds">
        {all.map(([type]) => (
          <option key={type} value={type} />
        ))}
      </datalist>
    </>
  );
}

/** The actions for the chosen object, or for the one whose text is shown. */
function Actions({
  cluster,
  kinds,
  readOnly,
}: Omit<ToolbarProps, 'kinds'> & Pick<Kinds, never> & { readonly kinds: Kinds['all'] }): ReactNode {
  const all = useDashboard(useShallow(targetsOf));
  const [reference] = all;
  if (reference === undefined)
    return <span className={`${css.actions} ${css.hint}`}>Select a row to see its actions.</span>;
  const several = all.length > 1;
  return (
    <span
      className={css.actions}
      role="group"
      aria-label={`actions for ${several ? `${all.length} objects` : reference.name}`}
    >
      {several && <span className={css.of}>{all.length} marked</span>}
      {actionsFor(all, kinds, readOnly).map((action) => (
        <button
          key={action.word}
          type="button"
          className={`${css.tool} ${action.key === 'ctrl-d' ? css.harmful : ''}`}
          title={`${action.word} (${keyName(action.key)})`}
          onClick={() => action.run(cluster, reference, all)}
        >
          {action.word}
        </button>
      ))}
    </span>
  );
}

export function QuestionBar({ question }: { readonly question: Question }): ReactNode {
  const { text, confirm, run, fields = [] } = question;
  const [values, setValues] = useState(fields.map(({ value }) => value));
  const close = (): void => useDashboard.getState().set({ question: undefined });
  return (
    <form
      className={css.question}
      role="alertdialog"
      aria-label={text}
      ref={returnsToList}
      onSubmit={(event) => {
        event.preventDefault();
        focusList(event.currentTarget);
        close();
        run(values);
      }}
    >
      <span>{text}</span>
      {fields.map(({ label, type }, index) => (
        <label key={label}>
          {fields.length > 1 && <span translate="no">{label}</span>}
          <input
            autoFocus={index === 0}
            type={type}
            min={0}
            required
            aria-label={label}
            value={values[index]}
            onChange={({ target }) => setValues(values.with(index, target.value))}
            onFocus={({ target }) => target.select()}
          />
        </label>
      ))}
      <button type="submit" autoFocus={fields.length === 0} className={css.button}>
        {confirm}
      </button>
      <button
        type="button"
        className={css.tool}
        onClick={({ currentTarget }) => {
          focusList(currentTarget);
          close();
        }}
      >
        Cancel
      </button>
    </form>
  );
}

/** The command that an action ran, and its output. */
export function SaidBar({
  command,
  text,
  bad,
}: {
  readonly command: string;
  readonly text: string;
  readonly bad: boolean;
}): ReactNode {
  return (
    <div className={`${css.said} ${bad ? css.bad : ''}`} role="status">
      <code translate="no">{command}</code>
      <pre translate="no">{text === '' ? '…' : text}</pre>
      <button
        type="button"
        className={css.tool}
        title="Close (Esc)"
        onClick={() => useDashboard.getState().set({ said: undefined })}
      >
        ×
      </button>
    </div>
  );
}
