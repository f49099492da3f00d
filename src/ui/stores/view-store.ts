import { createStore, type StoreApi } from 'zustand';
import type { Inside } from '../../observe/model/cutaways.ts';
import type { FollowStep, Highlight } from '../../observe/model/follow-step.ts';
import type { DiagramOf, Target } from '../../observe/model/target.ts';

export type InspectorTab = 'why' | 'yaml' | 'events' | 'logs' | 'belief' | 'rules';
export type LeftTab =
  | { readonly kind: 'terminal'; readonly session: number }
  | { readonly kind: 'editor'; /** The editor opens this file. */ readonly file?: string; readonly line?: number };
export type RightTab = 'etcd' | 'dashboard' | 'messages' | 'events' | 'invariants' | 'internet';
/** The pictures of a cluster. */
export const MODES = ['machines', 'apps', 'calls'] as const;
export type Mode = (typeof MODES)[number];

/** A dragged or armed fault above the map. */
export interface Drag {
  readonly fault: string;
  readonly x: number;
  readonly y: number;
  /** The target that accepts it. */
  readonly over?: Target;
  /** The target that refuses it. */
  readonly refused?: Target;
}

/** A machine that the user drags away from the others. */
export interface Pull {
  readonly host: string;
  readonly direction: 'both' | 'out' | 'in';
  /** The distance is enough to cut it off. */
  readonly far: boolean;
}

/** A Pod that the user drags, or has just dropped. */
export interface Carried {
  readonly pod: Extract<Target, { kind: 'pod' }>;
  readonly x: number;
  readonly y: number;
  readonly isDropped: boolean;
}

/** An open "Follow my command" or "Follow a request". */
export interface Followed {
  readonly kind: 'command' | 'request';
  /** Default: the latest. */
  readonly id?: string | undefined;
  readonly step?: FollowStep | undefined;
}

export type TourDrawing =
  | { readonly name: 'question' }
  | { readonly name: 'manifest'; readonly kind: 'Pod' | 'Deployment' | 'Service' }
  | { readonly name: 'owners'; readonly hasService?: true }
  | { readonly name: 'lost-node'; readonly node: string; readonly focus: LostNodeFocus };

/** The part of the dead worker's story that a slide is about, in the order of time. */
export type LostNodeFocus = 'heartbeats' | 'endpoints' | 'taint' | 'replacement';

/** The example whose steps the page offers. */
export interface OpenExample {
  readonly name: string;
  /** Its set-up has ended. */
  readonly isReady: boolean;
  /** The index of the step to try next. */
  readonly step?: number;
}

export interface ViewState {
  readonly mode: Mode;
  /** The cutaway that takes the place of the map. Setting `mode` closes it. */
  readonly inside?: Inside | undefined;
  /** The namespaces that the user has shown or hidden in the Apps view. */
  readonly namespaces: Readonly<Record<string, boolean>>;
  /** The namespaces that the user has folded or unfolded there. */
  readonly folded: ReadonlyMap<string, boolean>;
  readonly example?: OpenExample | undefined;
  /** The mystery that began at this time has been revealed. `guess`: the command of the user's answer, unless they gave up. */
  readonly solved?: { readonly at: number; readonly guess?: string | undefined; readonly isClosed?: true };
  /** The address's parameters started the mystery that began at this time. */
  readonly linkedMystery?: { readonly at: number; readonly fragment: string };
  readonly selected?: Target | undefined;
  /** The focused target of fault keys. */
  readonly focused?: Target | undefined;
  readonly tab: InspectorTab;
  readonly left: LeftTab;
  readonly sessions: readonly number[];
  /** The terminal that was in front last. */
  readonly session: number;
  readonly right: RightTab;
  /** If the records share a pane with the terminals, they are in front. */
  readonly showsRecords: boolean;
  /** In Work, the records stand beside the terminal while no file is open. */
  readonly isSplit?: boolean;
  /** The records fill the page. */
  readonly large: boolean;
  /** The editor or the terminal fills the page. */
  readonly largeLeft: boolean;
  /** The editor has a file open. It stays mounted behind other tabs. */
  readonly edited: boolean;
  /** The editor's file, as the user or another panel last chose it. It outlives `left`, because the editor may load after the user has switched tabs. */
  readonly fileRequest?: { readonly file: string; readonly line?: number | undefined };
  readonly believer?: { readonly host: string; readonly program: string } | undefined;
  readonly belief: boolean;
  /** The map also shows heartbeats, lease renewals and health checks. */
  readonly allTraffic?: boolean;
  /** The Apps view also shows labels, selectors, tolerations and requests. */
  readonly details?: boolean;
  /** The timeline shows the charts that these words choose (`choiceOf`). */
  readonly charts?: string | undefined;
  /** The browser is open beside the map. A phone always has its tab. */
  readonly browser?: boolean;
  readonly drag?: Drag | undefined;
  readonly pull?: Pull | undefined;
  readonly carried?: Carried | undefined;
  /** The next click or Enter on the map applies this fault. */
  readonly armed?: string | undefined;
  readonly follow?: Followed | undefined;
  /** The guided tour is open. */
  readonly isTouring?: boolean;
  /** One of the tour's own drawings, in place of the map. Setting `mode` closes it. */
  readonly drawing?: TourDrawing | undefined;
  readonly entry?: number | undefined;
  /** The etcd log shows all entries and the members, instead of the changes to the user's objects. */
  readonly isRawLog?: boolean;
  /** The question that the user has chosen, and the `targetId` of its subject. `isDirect`: the question opened the inspector. */
  readonly asked?: { readonly about: string; readonly name: string; readonly isDirect: boolean } | undefined;
  /** The map lights this step of an answer or of the tour. */
  readonly lit?: Highlight | undefined;
  /** Messages shows a diagram instead of the list. */
  readonly diagram?: DiagramOf | undefined;
  readonly dialog?:
    | 'commands'
    | 'examples'
    | 'help'
    | 'changes'
    | 'drill-help'
    | 'reset'
    | 'laptop'
    | 'share'
    | 'gateway'
    | 'threads'
    | 'files'
    | 'saved'
    | 'branches'
    | 'lessons'
    | 'lesson-editor'
    | 'lab-start'
    | 'assignment'
    | 'homework'
    | 'grades'
    | 'monkey'
    | 'snapshot'
    | 'snapshot-summary'
    | undefined;
  readonly said: string;
  readonly toast?: { readonly text: string; readonly bad: boolean } | undefined;
  set(change: Partial<Omit<ViewState, 'set' | 'select' | 'say'>>): void;
  select(target: Target | undefined): void;
  /** Announces a text to screen readers. */
  say(text: string): void;
}

export type ViewStore = StoreApi<ViewState>;

/** `before`: the view of an earlier run. The new view keeps its choice of tabs. */
export function createViewStore(before?: ViewState): ViewStore {
  return createStore<ViewState>()((set) => ({
    mode: before?.mode ?? 'machines',
    namespaces: {},
    folded: new Map(),
    tab: before?.tab ?? 'why',
    left: { kind: 'terminal', session: 1 },
    sessions: [1],
    session: 1,
    showsRecords: false,
    isSplit: before?.isSplit ?? false,
    details: before?.details ?? false,
    right: before?.right ?? 'etcd',
    isRawLog: before?.isRawLog ?? false,
    large: false,
    largeLeft: false,
    edited: false,
    belief: false,
    said: '',
    set: (change) =>
      set({ ...frontAfter(change), ...(change.mode && { inside: undefined, drawing: undefined }), ...change }),
    select: (target) => set(target === undefined ? { selected: undefined } : { selected: target }),
    say: (text) => set({ said: text }),
  }));
}

/** A chosen tab comes to the front of its pane. */
function frontAfter({ left, right }: Partial<ViewState>): Partial<ViewState> {
  if (left?.kind === 'terminal') return { session: left.session, showsRecords: false };
  if (left?.kind === 'editor' && left.file !== undefined)
    return { edited: true, showsRecords: false, fileRequest: { file: left.file, line: left.line } };
  if (left?.kind === 'editor') return { edited: true, showsRecords: false };
  return right === undefined ? {} : { showsRecords: true };
}

/** A journey or the tour may show the past, but the user hasn't chosen that moment, so their actions apply to the present. */
export const isGuided = ({ follow, isTouring = false }: ViewState): boolean => isTouring || follow !== undefined;

export function sameTarget(a: Target | undefined, b: Target | undefined): boolean {
  return a !== undefined && b !== undefined && targetId(a) === targetId(b);
}

export function targetId(target: Target): string {
  switch (target.kind) {
    case 'machine':
      return `machine:${target.host}`;
    case 'component':
      return `component:${target.host}/${target.program}`;
    case 'pod':
      return `pod:${target.uid}${target.process ? `/${target.process.name}` : ''}`;
    case 'zone':
      return `zone:${target.name}`;
    case 'link':
      return `link:${target.a}|${target.b}`;
    case 'object':
      return target.caller === undefined ? `object:${target.key}` : `call:${target.caller}|${target.key}`;
    case 'request':
    case 'command':
      return `${target.kind}:${target.id}`;
    case 'run':
      return 'run';
  }
}
