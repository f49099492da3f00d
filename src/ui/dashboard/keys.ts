import type { KeyboardEvent } from 'react';
import type { ApiResource } from '../../cli/kubectl/discovery.ts';
import { characterOf, isChord } from '../commands/layouts.ts';
import { actionsFor, copy, perform } from './actions.ts';
import { argumentsOf, type Cluster } from './cluster.ts';
import { targetsOf, useDashboard } from './dashboard-store.ts';

interface Surroundings {
  readonly cluster: Cluster;
  readonly kinds: ReadonlyMap<string, ApiResource>;
  readonly readOnly: boolean;
}

/** k9s sorts with Shift and these letters. */
const SORTS: Readonly<Record<string, string>> = {
  N: 'Name',
  A: 'Age',
  S: 'Status',
  R: 'Ready',
  T: 'Restarts',
  O: 'Node',
  I: 'IP',
  P: 'Namespace',
  C: 'CPU',
  M: 'Memory',
};

/** The main keys of k9s. Returns whether the key meant something. */
export function press(event: KeyboardEvent, { cluster, kinds, readOnly }: Surroundings): boolean {
  const state = useDashboard.getState();
  const { set, go, back, order, wide, chosen, places } = state;
  const isField = event.target instanceof HTMLElement && event.target.matches('input, select, textarea');
  const isButton = event.target instanceof HTMLElement && event.target.matches('button');
  const key = characterOf(event);
  if (isField || (isButton && key === ' ')) return false;
  if (isChord(event)) {
    if (event.altKey || event.metaKey) return false;
    if (key === '\\') {
      set({ marked: new Map() });
      return true;
    }
    if (key === 'd') return act('ctrl-d');
    if (key === 'k' && chosen?.reference.type === 'pods' && !readOnly) {
      void perform(cluster, ['delete', ...argumentsOf(chosen.reference), '--now', '--wait=false']);
      return true;
    }
    return false;
  }
  switch (key) {
    case ':':
      set({ bar: 'command' });
      return true;
    case '/':
      set({ bar: 'filter' });
      return true;
    case '?':
      set({ help: true });
      return true;
    case '0':
    case '1':
      set({ namespace: key === '0' ? '' : 'default', chosen: undefined, marked: new Map() });
      return true;
    case 'w':
      set({ wide: !wide });
      return true;
    case '[':
      return back();
    case '-': {
      const before = places.at(-2);
      if (before !== undefined) go(before);
      return true;
    }
    case 'J': {
      const owner = chosen?.owner;
      return jump(
        [...kinds].find(([, { group, kind }]) => kind === owner?.kind && group === owner.group)?.[0],
        owner?.name,
      );
    }
    case 'o':
      return jump('nodes', chosen?.node);
  }
  const column = event.shiftKey ? SORTS[key] : undefined;
  if (column !== undefined) {
    set({ order: { column, descending: order?.column === column && !order.descending } });
    return true;
  }
  if (act(key)) return true;
  if ((key === 'c' || key === 'n') && chosen !== undefined) {
    const { name, namespace } = chosen.reference;
    copy(key === 'c' ? name : namespace);
  }
  // A letter without a meaning here must not break something on the map.
  return /^[a-z2-9 ]$/i.test(key);

  /** `s` is a shell for what runs, and scales everything else, as in k9s. */
  function act(name: string): boolean {
    const all = targetsOf(state);
    const [first] = all;
    const action = actionsFor(all, kinds, readOnly).find(
      (one) => (one.key === 'F' ? 'F' : one.key.toLowerCase()) === name,
    );
    if (action === undefined || first === undefined) return false;
    const run = (): void => action.run(cluster, first, all);
    if (action.changes && name.length === 1 && cluster.unlessTyping !== undefined) cluster.unlessTyping(run);
    else run();
    return true;
  }

  function jump(type: string | undefined, name = ''): boolean {
    if (type !== undefined && name !== '') go({ view: 'list', type, fields: `metadata.name=${name}`, of: name });
    return true;
  }
}
