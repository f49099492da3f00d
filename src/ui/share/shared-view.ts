// The part of the view that links and files carry.
import { isObject } from '../../lib/json.ts';
import type { JsonObject } from '../../sim/env.ts';
import { CUTAWAY_NAMES } from '../../observe/model/cutaways.ts';
import type { DiagramOf, Target } from '../../observe/model/target.ts';
import { MODES, type InspectorTab, type RightTab, type ViewState } from '../stores/view-store.ts';

const TABS: readonly InspectorTab[] = ['why', 'yaml', 'events', 'logs', 'belief', 'rules'];
const RECORDS: readonly RightTab[] = ['etcd', 'dashboard', 'messages', 'events', 'invariants', 'internet'];

export type SharedView = Partial<
  Pick<ViewState, 'mode' | 'inside' | 'tab' | 'right' | 'selected' | 'asked' | 'diagram' | 'charts' | 'browser'>
>;

export function viewJson(view: SharedView): JsonObject {
  const { mode, inside, tab, right, selected, asked, diagram, charts } = view;
  // The copy has no undefined members.
  const copy: JsonObject = JSON.parse(JSON.stringify({ mode, inside, tab, right, selected, asked, diagram, charts }));
  return view.browser ? { ...copy, browser: true } : copy;
}

/** Leaves out what this version does not know. A view never keeps a run from opening. */
export function parseView(view: JsonObject = {}): SharedView {
  const mode = MODES.find((one) => one === view['mode']);
  const tab = TABS.find((one) => one === view['tab']);
  const right = RECORDS.find((one) => one === view['right']);
  return {
    ...(mode && { mode }),
    ...(tab && { tab }),
    ...(right && { right }),
    ...(isText(view['charts']) && { charts: view['charts'] }),
    ...(view['browser'] === true && { browser: true }),
    inside: parseInside(view['inside']),
    selected: parseTarget(view['selected']),
    asked: parseQuestion(view['asked']),
    diagram: parseDiagram(view['diagram']),
  };
}

const isText = (member: unknown): member is string => typeof member === 'string';

function parseInside(value: unknown): ViewState['inside'] {
  if (!isObject(value)) return undefined;
  const { subject, step } = value;
  const view = CUTAWAY_NAMES.find((name) => name === value['view']);
  return view && { view, ...(isText(subject) && { subject }), ...(typeof step === 'number' && { step }) };
}

function parseQuestion(value: unknown): ViewState['asked'] {
  if (!isObject(value)) return undefined;
  const { about, name } = value;
  return isText(about) && isText(name) ? { about, name, isDirect: value['isDirect'] === true } : undefined;
}

function parseDiagram(value: unknown): DiagramOf | undefined {
  if (!isObject(value)) return undefined;
  const { kind, index, cause, term } = value;
  if (kind === 'election' && typeof term === 'number') return { kind, term };
  if (kind === 'visit' && isText(cause)) return { kind, cause };
  if (kind !== 'write') return undefined;
  return { kind, index: typeof index === 'number' ? index : undefined, cause: isText(cause) ? cause : undefined };
}

function parseTarget(value: unknown): Target | undefined {
  if (!isObject(value)) return undefined;
  const { kind, host, program, uid, key, a, b, id, caller } = value;
  if (kind === 'run') return { kind };
  if (kind === 'machine' && isText(host)) return { kind, host };
  if (kind === 'component' && isText(host) && isText(program)) return { kind, host, program };
  if (kind === 'pod' && isText(uid) && isText(key) && isText(host)) return { kind, uid, key, host };
  if (kind === 'link' && isText(a) && isText(b)) return { kind, a, b };
  if (kind === 'object' && isText(key))
    return { kind, key, ...(isText(uid) && { uid }), ...(isText(caller) && { caller }) };
  return (kind === 'request' || kind === 'command') && isText(id) ? { kind, id } : undefined;
}
