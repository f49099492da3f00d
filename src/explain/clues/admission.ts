// What admission added to a Pod or held against it. Neither appears in the user's manifest.
import type { LimitRange, Pod, PodSpec } from '../../api/types.gen.ts';
import type { PodReason } from '../../observe/diagnosis/pod.ts';
import type { Admission } from '../../observe/model/history.ts';
import { configurationKeyOf } from '../../observe/notices/webhook-fails.ts';
import { loadOfPod } from '../../observe/selectors/load.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { nameIn, objectOf } from '../../observe/store/stored.ts';
import { creationOf } from '../causes/changes.ts';
import { lastDecision, stepsToWrite } from '../questions/chain.ts';
import type { Facts } from '../questions/question.ts';
import type { Clue } from './clue.ts';

const LIMIT_RANGES = '/registry/limitranges/';
const RESOURCES = ['cpu', 'memory', 'ephemeral-storage'];

function limitRangesIn(facts: Facts, namespace: string) {
  return storedUnder(facts.world, LIMIT_RANGES)
    .filter(({ key }) => key.startsWith(`${LIMIT_RANGES}${namespace}/`))
    .map((stored) => ({
      name: nameIn(stored.key),
      items: (objectOf(stored) as Partial<LimitRange>).spec?.limits ?? [],
      causes: stepsToWrite(facts, lastDecision(facts, stored.key)),
    }));
}

function defaultClues(facts: Facts, namespace: string, resource: string, side: 'limit' | 'request'): Clue[] {
  return limitRangesIn(facts, namespace).flatMap(({ name, items, causes }) => {
    const value = items.map((item) => item[side === 'limit' ? 'default' : 'defaultRequest']?.[resource]).find(Boolean);
    const says = `LimitRange ${name} adds a ${resource} ${side} of ${value ?? ''} to each container that doesn't set one.`;
    return value === undefined ? [] : [{ says, causes }];
  });
}

/** `container`: the one that fails, if it is known. */
export function admissionClues(facts: Facts, pod: Partial<Pod>, reason: PodReason, container = ''): Clue[] {
  const { namespace = '', uid = '', annotations } = pod.metadata ?? {};
  // LimitRanger lists its defaults there: `cpu, memory limit for container web`.
  const added = annotations?.['kubernetes.io/limit-ranger']?.split(/[:;] /) ?? [];
  const byDefault = (resource: string, side: 'limit' | 'request'): Clue[] =>
    added.some((entry) => entry.includes(resource) && entry.includes(` ${side} for `) && entry.endsWith(container))
      ? defaultClues(facts, namespace, resource, side)
      : [];
  const unscheduled = reason.kind === 'unscheduled' ? facts.history.schedules.get(uid)?.at(-1)?.message : undefined;
  const creation = creationOf(facts, pod);
  const mutations = facts.history.admissions.items.filter(
    ({ verdict, cause, request }) => verdict === 'changed' && cause === creation?.cause && request.resource === 'pods',
  );
  return [
    ...(reason.kind === 'out-of-memory' ? byDefault('memory', 'limit') : []),
    ...(loadOfPod(facts.world, uid)?.atLimit === true ? byDefault('cpu', 'limit') : []),
    ...(pod.status?.message?.includes('ephemeral') === true ? byDefault('ephemeral-storage', 'limit') : []),
    ...RESOURCES.flatMap((name) => (unscheduled?.includes(`Insufficient ${name}`) ? byDefault(name, 'request') : [])),
    ...mutations.slice(0, 1).map(({ by, name, text }) => ({
      says: `${by === 'policy' ? 'MutatingAdmissionPolicy' : 'Webhook'} ${name} changed this Pod when it was created: ${text}.`,
    })),
  ];
}

/** The API server rejects the Pods of a template with this message, which doesn't name the LimitRange or the webhook's configuration. */
export function rejectionClues(facts: Facts, namespace: string, spec: PodSpec | undefined, message: string): Clue[] {
  const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  const lacks = (resource: string, side: 'limits' | 'requests'): boolean =>
    containers.some(({ resources }) => (resources?.[side]?.[resource] ?? resources?.limits?.[resource]) === undefined);
  const defaults = RESOURCES.flatMap((name) => [
    ...(lacks(name, 'limits') && (message.includes(`${name} limit of`) || message.includes(`requested: limits.${name}`))
      ? defaultClues(facts, namespace, name, 'limit')
      : []),
    ...(lacks(name, 'requests') && message.includes(`requests.${name}=`)
      ? defaultClues(facts, namespace, name, 'request')
      : []),
  ]);
  const [, bound = '', resource = '', type] = /(min|max)imum (\S+) usage per (\w+)/.exec(message) ?? [];
  const bounds = limitRangesIn(facts, namespace)
    .filter(({ items }) =>
      items.some((item) => item.type === type && item[bound === 'min' ? 'min' : 'max']?.[resource]),
    )
    .map(({ name, causes }) => ({ says: `That ${bound}imum comes from LimitRange ${name}.`, causes }));
  const denial = facts.history.admissions.items.findLast(
    ({ verdict, name }) => verdict === 'denied' && message.includes(name),
  );
  return [...defaults, ...bounds, ...(denial ? [denialClue(facts, denial)] : [])];
}

function denialClue(facts: Facts, denial: Admission): Clue {
  const policyKind = `${denial.phase === 'mutating' ? 'Mutating' : 'Validating'}AdmissionPolicy`;
  const kind = denial.by === 'policy' ? `${policyKind}Binding` : 'webhook configuration';
  return {
    says:
      denial.configuration === ''
        ? `The ${policyKind} ${denial.name} matches these Pods.`
        : `The ${kind} ${denial.configuration} applies ${denial.name} to these Pods.`,
    causes: stepsToWrite(facts, lastDecision(facts, configurationKeyOf(denial))),
  };
}
