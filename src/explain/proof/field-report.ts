// The words for the result of a search inside the user's objects.
import { pathText } from '../../lib/field-path.ts';
import { isObject, type Json } from '../../lib/json.ts';
import { duration } from '../../observe/selectors/time-text.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import { workingPart } from '../../proof/command-line.ts';
import type { Safeguard } from '../../proof/fields/safeguards.ts';
import type { FieldChange, FieldSearch, ObjectName } from '../../proof/fields/tested-change.ts';
import { SECOND } from '../../sim/env.ts';

export interface ChangeReport {
  readonly says: string;
  /** What the change costs, and how far the result can be trusted. */
  readonly notes: readonly string[];
}

const PROTECTED: Readonly<Record<Safeguard, string>> = {
  liveness: 'The liveness probe restarted the container when it hung, and nothing does that without it.',
  readiness:
    "The readiness check kept requests away from a Pod that couldn't serve them. Without it, Ready only means that the container started.",
  startup: 'The startup probe held off the other probes until the application had started.',
  root: 'This setting kept the container from running as root, or as another user than you intended.',
  filesystem: 'This setting kept the container from writing to its file system or volume.',
  privileges: 'This setting limited what the container can do on its node.',
  podSecurity: 'This label kept privileged Pods out of the namespace.',
  token: "This setting kept the ServiceAccount's token out of the container.",
  limits: "This limit kept one container from using up its node's resources.",
  requests: 'This request reserved room for the Pod on its node.',
  quota:
    "This quota kept the namespace from using up the cluster's resources. The change lifts it, instead of making the Pods comply with it.",
  network: 'This restricted the traffic of the selected Pods, so the change allows more than this one connection.',
  access: 'This restricted what the role allows, so the change grants more access.',
  budget: 'This budget kept evictions from taking down too many Pods at once.',
  admission: 'This checked or changed objects before they were stored.',
  placement: 'This setting decided which nodes can run the Pods.',
  rollout: 'This only undoes the update, so it may avoid the problem instead of solving it.',
  input: 'The container runs without it then, so check that the application can do without it.',
};

const MAX_VALUE = 50;
const MAX_COMMAND = 60;

const shortened = (text: string, max: number): string => (text.length > max ? `${text.slice(0, max - 1)}…` : text);

const objectText = ({ kind, name }: ObjectName): string => `${kind} ${name}`;

/** The path from the Pod's spec or the container on, which is how people name a field. */
function fieldText({ edit: { path } }: FieldChange): string {
  const start = path.findLastIndex((step, i) => step === 'spec' || /^(?:initC|c)ontainers$/.test(String(path[i - 1])));
  return pathText(start === path.length - 1 ? path : path.slice(start + 1));
}

/** Labels read as they do in a selector flag. */
function valueText(value: Json | undefined): string {
  if (typeof value === 'string') return value;
  const entries = isObject(value) ? Object.entries(value) : [];
  const areLabels = entries.length > 0 && entries.every(([, each]) => typeof each === 'string');
  return areLabels ? entries.map((entry) => entry.join('=')).join(',') : JSON.stringify(value);
}

/** `nodeName removed` */
export function changeText(change: FieldChange): string {
  const { action, object, edit } = change;
  if (edit.path.length === 0) return `${objectText(object)} left out`;
  const field = fieldText(change);
  if (action === 'remove') return `${field} removed`;
  const value = valueText(edit.value);
  if (value.length > MAX_VALUE || value.includes('\n'))
    return `${field} ${action === 'restore' ? 'restored' : 'changed'}`;
  return `${field} set ${action === 'restore' ? 'back ' : ''}to ${value}`;
}

/** `notes.yaml, line 14`, or else the command. */
function placeText({ source, command, at }: FieldChange): string {
  if (source !== undefined) return source.line === undefined ? source.file : `${source.file}, line ${source.line}`;
  return `${shortened(workingPart(command).split('\n', 1)[0]?.replace(/ <<.*/, '') ?? '', MAX_COMMAND)}, at ${duration(at)}`;
}

const STATES: Readonly<Record<string, string>> = {
  PersistentVolumeClaim: 'binds',
  Service: 'has endpoints',
  Ingress: 'gets an address',
  Job: 'completes',
  CronJob: 'completes a Job',
  HorizontalPodAutoscaler: 'is active',
  PodDisruptionBudget: 'allows an eviction',
};

function goalText({ goal, changes, subject = { kind: 'the', name: 'workload' } }: FieldSearch): string {
  const isNamed = changes.length > 0 && changes.every(({ object }) => objectText(object) === objectText(subject));
  const who = isNamed ? `the ${subject.kind}` : objectText(subject);
  switch (goal.kind) {
    case 'object':
      return `${who} ${STATES[subject.kind] ?? 'is Ready'}`;
    case 'connections':
      return `the connections of ${who} succeed`;
    case 'visits':
      return `requests to ${goal.url} succeed`;
    case 'page':
      return `${goal.url} loads`;
    case 'command':
      return 'your command succeeds';
  }
}

export function changeReport(search: FieldSearch): ChangeReport {
  const { outcome, changes, cured, took, goal } = search;
  if (outcome === 'recovers')
    return { says: `No change was needed: when the run goes on as it is, ${goalText(search)}.`, notes: [] };
  if (outcome !== 'found') return { says: triedText(search), notes: [] };
  const tested = changes.map((change) => {
    const preposition = change.action === 'remove' ? 'from' : 'in';
    const where = change.edit.path.length === 0 ? '' : ` ${preposition} ${objectText(change.object)}`;
    return `${changeText(change)}${where} (${placeText(change)})`;
  });
  const claims = cured
    .filter(({ kind }) => kind === 'PersistentVolumeClaim')
    .map((claim) => `${objectText(claim)} binds`);
  const after = goal.kind === 'object' && took >= SECOND ? ` after ${Math.round(took / SECOND)} s` : '';
  const costs = new Set(changes.flatMap(({ safeguard }) => (safeguard ? PROTECTED[safeguard] : [])));
  return {
    says: `With ${listed(tested, Infinity)}, ${listed([...claims, goalText(search)])}${after}.`,
    notes: [...costs, 'This is one change that worked in a replay. There may be better ones.'],
  };
}

function triedText({ outcome, tried, replays }: FieldSearch): string {
  if (tried.length === 0)
    return 'There was nothing to test. No field that you wrote with kubectl or Helm can be removed, restored or pointed at something that exists.';
  const fields = listed(
    tried.map((object) => `${counted(object.fields, 'field')} of ${objectText(object)}`),
    6,
  );
  const end =
    outcome === 'limit'
      ? 'The search used up its budget, so other fields are untested.'
      : 'Something may be missing, and the search never adds a field or an object.';
  return `No tested change made it work. ${counted(replays, 'replay')} tried ${fields}. ${end}`;
}
