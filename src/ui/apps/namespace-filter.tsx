import type { ReactNode } from 'react';
import { isSystem } from '../../observe/selectors/system-namespaces.ts';
import { showsNamespace } from './apps.ts';
import { counted } from '../../observe/selectors/words.ts';
import { compareStrings } from '../../lib/order.ts';
import { useView } from '../session/use-run.ts';
import css from './apps.module.css';

interface Props {
  /** The number of pods in each namespace. */
  readonly namespaces: ReadonlyMap<string, number>;
}

export function NamespaceFilter({ namespaces }: Props): ReactNode {
  const chosen = useView((view) => view.namespaces);
  const set = useView((view) => view.set);
  const all = [...new Set(['default', ...namespaces.keys(), ...Object.keys(chosen)])].sort(compareStrings);
  const shown = all.filter((name) => showsNamespace(chosen, name));
  const names = shown.length > 2 ? `${shown.length} of ${all.length}` : shown.join(', ') || 'none';
  return (
    <div className={css.filter}>
      <button type="button" popoverTarget="namespaces">
        {shown.length === 1 ? 'Namespace' : 'Namespaces'} <b translate="no">{names}</b> ▾
      </button>
      <ul id="namespaces" popover="auto" aria-label="namespaces">
        {all.map((name) => (
          <li key={name}>
            <label>
              <input
                type="checkbox"
                checked={shown.includes(name)}
                onChange={({ target }) => set({ namespaces: { ...chosen, [name]: target.checked } })}
              />
              <span translate="no">{name}</span> <small>{counted(namespaces.get(name) ?? 0, 'Pod')}</small>
            </label>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Unfolds the cluster's own pods, or folds them away. */
export function SystemPods({ namespaces }: Props): ReactNode {
  const chosen = useView((view) => view.namespaces);
  const set = useView((view) => view.set);
  const system = [...namespaces].filter(([name]) => isSystem(name));
  const isOpen = system.some(([name]) => showsNamespace(chosen, name));
  const count = system.reduce((sum, [, pods]) => sum + pods, 0);
  const toggle = (): void =>
    set({ namespaces: { ...chosen, ...Object.fromEntries(system.map(([name]) => [name, !isOpen])) } });
  return (
    <button type="button" className={css.fold} aria-expanded={isOpen} onClick={toggle}>
      {isOpen ? 'Hide' : 'Show'} {counted(count, 'system Pod')}
    </button>
  );
}
