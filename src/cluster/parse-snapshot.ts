// Checks the shape of a topology's machines and snapshot. The objects' fields are checked when they are restored.
import { RESERVED_NAMES, type DescribedMachine, type Snapshot } from '../contracts/snapshot.ts';
import { isObject } from '../lib/json.ts';

const NODE_NAME = /^[a-z0-9][-.a-z0-9]{0,252}$/;
const ZONE_NAME = /^\w[-.\w]{0,62}$/;

const matches = (pattern: RegExp, value: unknown): boolean => typeof value === 'string' && pattern.test(value);
const isTextMap = (value: unknown): boolean =>
  isObject(value) && Object.values(value).every((text) => typeof text === 'string');
const isListOf = (value: unknown, isItem: (item: Record<string, unknown>) => boolean): boolean =>
  Array.isArray(value) && value.every((item) => isObject(item) && isItem(item));

const isMachine = ({ name, zone, labels, taints, allocatable }: Record<string, unknown>): boolean =>
  matches(NODE_NAME, name) &&
  (zone === undefined || matches(ZONE_NAME, zone)) &&
  [labels, allocatable].every(isTextMap) &&
  isListOf(taints, (taint) => isTextMap({ key: null, effect: null, ...taint }));

export function parseMachines(value: unknown): readonly DescribedMachine[] {
  if (!isListOf(value, isMachine))
    throw new Error('machines must be a list, and each needs a Node name, labels, taints and allocatable');
  const machines = value as readonly DescribedMachine[];
  const taken = new Set(RESERVED_NAMES);
  for (const { name } of machines) {
    if (taken.has(name)) throw new Error(`another machine is already named ${name}`);
    taken.add(name);
  }
  return machines;
}

const hasName = ({ apiVersion, kind, metadata }: Record<string, unknown>): boolean =>
  isObject(metadata) && [apiVersion, kind, metadata['name']].every((text) => typeof text === 'string');

export function parseSnapshot(value: unknown): Snapshot {
  const { objects, hasBudgets, notes } = isObject(value) ? value : {};
  const hasNotes = isListOf(notes, (note) => isTextMap({ kind: null, text: null, ...note }));
  if (!isListOf(objects, hasName) || typeof hasBudgets !== 'boolean' || !hasNotes)
    throw new Error('snapshot needs named objects, hasBudgets and notes');
  return value as Snapshot;
}
