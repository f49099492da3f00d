import { useEffect, useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import type { ApiResource } from '../../cli/kubectl/discovery.ts';
import type { Cluster } from './cluster.ts';
import type { TextPlace } from './dashboard-store.ts';
import css from './dashboard.module.css';
import { runKubectl } from './kubectl.ts';
import { useLostFocus, useTable } from './use-cluster.ts';

interface TextViewProps {
  readonly cluster: Cluster;
  readonly place: TextPlace;
  readonly kinds: ReadonlyMap<string, ApiResource>;
}

/** What a kubectl command prints about an object. It follows the object's changes. */
export function TextView({ cluster, place, kinds }: TextViewProps): ReactNode {
  const resource = kinds.get(place.about.type);
  if (place.follows || resource === undefined) return <Output cluster={cluster} place={place} version="" />;
  return <Followed cluster={cluster} place={place} resource={resource} />;
}

function Followed({
  cluster,
  place,
  resource,
}: Omit<TextViewProps, 'kinds'> & { readonly resource: ApiResource }): ReactNode {
  const { name, namespace } = place.about;
  const table = useTable(cluster, resource, namespace, '', `metadata.name=${name}`);
  const [row] = table.rows.values();
  return (
    <>
      {table.loaded && row === undefined && <p className={css.note}>This object no longer exists.</p>}
      {table.error !== undefined && (
        <p className={css.problem} role="alert">
          {table.error}
        </p>
      )}
      <Output cluster={cluster} place={place} version={row?.object.metadata.resourceVersion ?? ''} />
    </>
  );
}

const MOST = 200_000;

function Output({ cluster, place, version }: Omit<TextViewProps, 'kinds'> & { readonly version: string }): ReactNode {
  const [text, setText] = useState('');
  const element = useRef<HTMLPreElement>(null);
  const atEnd = useRef(true);
  useLostFocus(element);
  const { argv, follows } = place;
  useEffect(() => {
    if (version === '' && !follows) return undefined;
    let printed = '';
    const running = runKubectl(cluster, argv, (more) => {
      printed = (printed + more).slice(-MOST);
      if (follows) setText(printed);
    });
    let ended = false;
    void running.ended.then(() => {
      if (!ended) setText(printed);
    });
    return () => {
      ended = true;
      running.cancel();
    };
  }, [cluster, argv, follows, version]);
  useLayoutEffect(() => {
    if (follows && atEnd.current) element.current?.scrollTo({ top: element.current.scrollHeight });
  }, [text, follows]);
  return (
    <div className={css.output}>
      <code translate="no">kubectl {argv.join(' ')}</code>
      <pre
        translate="no"
        ref={element}
        data-list
        className={follows ? css.log : ''}
        tabIndex={0}
        aria-label={place.title}
        onScroll={({ currentTarget: { scrollTop, clientHeight, scrollHeight } }) => {
          atEnd.current = scrollTop + clientHeight > scrollHeight - 20;
        }}
      >
        {text}
      </pre>
    </div>
  );
}
