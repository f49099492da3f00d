import type { ReactNode } from 'react';
import { groupBy } from '../../lib/group-by.ts';
import { listed } from '../../observe/selectors/words.ts';
import { Icon } from '../base/icons.tsx';
import { useRun } from '../session/use-run.ts';
import type { Column } from './model.ts';
import { isAiling, type NamespaceGroup } from './namespace-groups.ts';
import css from './namespaces.module.css';

interface Props {
  readonly group: NamespaceGroup;
  /** Its index among the grid's rows. */
  readonly index: number;
  /** The number of the grid's columns left of the Pods. */
  readonly labelColumns: number;
  readonly columns: readonly Pick<Column, 'id' | 'hosts'>[];
}

function useFold(): (names: readonly string[], isFolded: boolean) => void {
  const { view } = useRun();
  return (names, isFolded) => {
    const { folded, set } = view.getState();
    set({ folded: new Map([...folded, ...names.map((name) => [name, isFolded] as const)]) });
  };
}

/** A namespace's health in one line. Folded, it also counts its Pods on each machine. */
export function NamespaceHeading({ group, index, labelColumns, columns }: Props): ReactNode {
  const { name, isFolded, size, troubles } = group;
  const fold = useFold();
  const byNode = groupBy(isFolded ? group.pods : [], ({ node }) => node);
  const [first, ...others] = troubles;
  return (
    <div
      className={css.heading}
      style={{ gridRow: index + 2, order: index * 2 + 1 }}
      data-namespace={name}
      data-troubled={first !== undefined || undefined}
    >
      <button
        type="button"
        style={{ gridColumn: `1 / span ${labelColumns}` }}
        aria-expanded={!isFolded}
        title={[size, ...troubles].join('\n')}
        onClick={() => fold([name], !isFolded)}
      >
        <Icon name="down" />
        <b translate="no">{name || 'Cluster-wide'}</b>{' '}
        <span data-bad={first !== undefined || undefined}>{first ?? size}</span>{' '}
        {others.length > 0 && <span data-bad>· {others.length} more in trouble</span>}
      </button>
      {columns.map(({ id, hosts }, i) => {
        const pods = hosts.flatMap((host) => byNode.get(host) ?? []);
        const ailing = pods.filter(isAiling).length;
        return (
          pods.length > 0 && (
            <i key={id} style={{ gridColumn: labelColumns + 1 + i }} data-ailing={ailing > 0 || undefined} aria-hidden>
              {ailing > 0 && ailing < pods.length ? `${pods.length - ailing}/${pods.length}` : pods.length}
            </i>
          )
        );
      })}
    </div>
  );
}

/** It stands above the headings, so it also tells of trouble that has scrolled out of sight. */
export function NamespacesSummary(props: {
  readonly groups: readonly NamespaceGroup[];
  readonly labelColumns: number;
}): ReactNode {
  const { groups, labelColumns } = props;
  const fold = useFold();
  const names = groups.map(({ name }) => name);
  const troubled = groups.flatMap(({ name, troubles }) => (troubles.length > 0 ? name : []));
  const areAllFolded = groups.every(({ isFolded }) => isFolded);
  const showTrouble = (): void =>
    document.querySelector<HTMLElement>('[data-namespace][data-troubled] > button')?.focus();
  return (
    <p className={css.summary} style={{ gridColumn: `1 / span ${labelColumns}` }}>
      {troubled.length === 0 ? (
        <span>{groups.length} namespaces, all healthy</span>
      ) : (
        <button type="button" data-bad onClick={showTrouble}>
          Trouble in {listed(troubled, 3)}
        </button>
      )}
      <button type="button" onClick={() => fold(names, !areAllFolded)}>
        {areAllFolded ? 'Unfold all' : 'Fold all'}
      </button>
    </p>
  );
}
