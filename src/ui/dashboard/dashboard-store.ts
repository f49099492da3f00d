import { create } from 'zustand';
import type { Reference } from './cluster.ts';
import type { Order } from './listing.ts';

/** A list of objects. `type`: `pods`, `deployments.apps`, or a name of this dashboard. */
export interface ListPlace {
  readonly view: 'list';
  readonly type: string;
  readonly labels?: string | undefined;
  readonly fields?: string | undefined;
  /** Uid of the object that controls them. */
  readonly owner?: string | undefined;
  /** Whose objects they are, if not all are shown. */
  readonly of?: string | undefined;
}

/** The output of a kubectl command about one object. */
export interface TextPlace {
  readonly view: 'text';
  readonly title: string;
  readonly argv: readonly string[];
  readonly about: Reference;
  /** The command runs on and prints more. Otherwise it runs again when the object changes. */
  readonly follows: boolean;
}

export type Place = (ListPlace | TextPlace) & {
  /** The user finds it so after coming back. */
  readonly left?: Pick<DashboardState, 'filter' | 'order' | 'chosen'>;
};

export const OVERVIEW = 'workloads';
export const KINDS = 'kinds';
/** Objects of all kinds, to search them. */
export const EVERYTHING = 'everything';

export interface Chosen {
  readonly id: string;
  readonly reference: Reference;
  /** The object that controls it. */
  readonly owner?: { readonly group: string; readonly kind: string; readonly name: string } | undefined;
  /** The node of a pod. */
  readonly node?: string | undefined;
}

/** Something that the user must confirm or complete. */
export interface Question {
  readonly text: string;
  readonly confirm: string;
  /** The user fills them in. */
  readonly fields?: readonly Field[];
  readonly run: (values: readonly string[]) => void;
}

interface Field {
  readonly label: string;
  readonly value: string;
  readonly type: 'number' | 'text';
}

export interface DashboardState {
  /** The last one is shown. Esc goes back. */
  readonly places: readonly Place[];
  /** '' for all. */
  readonly namespace: string;
  readonly filter: string;
  readonly order?: Order | undefined;
  /** The user wants other columns than fit. */
  readonly wide: boolean;
  readonly chosen?: Chosen | undefined;
  /** Objects on which an action works together, by their ids. */
  readonly marked: ReadonlyMap<string, Reference>;
  readonly question?: Question | undefined;
  /** The last command and its output. */
  readonly said?: { readonly command: string; readonly text: string; readonly bad: boolean } | undefined;
  readonly bar?: 'command' | 'filter' | undefined;
  readonly help: boolean;
  set(change: Partial<Omit<DashboardState, 'set' | 'go' | 'back'>>): void;
  go(place: Place): void;
  /** Returns false if there is nothing to leave. */
  back(): boolean;
}

const CALM = {
  filter: '',
  order: undefined,
  chosen: undefined,
  marked: new Map<string, Reference>(),
  question: undefined,
  said: undefined,
  bar: undefined,
  help: false,
};

/** Where the user is. It outlives the tab, which ends its watches when it closes. */
export const useDashboard = create<DashboardState>()((set, get) => ({
  places: [{ view: 'list', type: OVERVIEW }],
  namespace: '',
  wide: false,
  ...CALM,
  set: (change) => set(change),
  go: (place) =>
    set(({ places, filter, order, chosen }) => {
      const here = { ...placeOf({ places }), left: { filter, order, chosen } };
      return { ...CALM, places: [...places.slice(0, -1), here, place].slice(-20) };
    }),
  back() {
    const { places, bar, help, question, filter, said, marked } = get();
    if (bar !== undefined || help || question !== undefined) set({ bar: undefined, help: false, question: undefined });
    else if (said !== undefined) set({ said: undefined });
    else if (marked.size > 0) set({ marked: new Map() });
    else if (filter !== '') set({ filter: '' });
    else if (places.length > 1) set({ ...CALM, ...places.at(-2)?.left, places: places.slice(0, -1) });
    else return false;
    return true;
  },
}));

export function placeOf({ places }: Pick<DashboardState, 'places'>): Place {
  return places.at(-1) ?? { view: 'list', type: OVERVIEW };
}

/** The objects that an action changes: the marked objects, or else the chosen one. */
export function targetsOf(state: DashboardState): readonly Reference[] {
  const place = placeOf(state);
  if (place.view === 'text') return [place.about];
  if (state.marked.size > 0) return [...state.marked.values()];
  return state.chosen === undefined ? [] : [state.chosen.reference];
}
