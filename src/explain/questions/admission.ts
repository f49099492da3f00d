// The verdicts of webhooks and policies about a command, an object, or the pods of a workload.
import { diagnoseService, webhookOutage } from '../../observe/diagnosis/service.ts';
import { causesOfService } from '../causes/service.ts';
import { includesLabels } from '../../api/selector.ts';
import { configurationKeyOf } from '../../observe/notices/webhook-fails.ts';
import type { Admission } from '../../observe/model/history.ts';
import { partsOfKey, PREFIX, readAs } from '../../observe/store/stored.ts';
import { writesOf } from '../../observe/model/writes.ts';
import { membersOf } from '../../observe/selectors/members.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { instant } from '../../observe/selectors/time-text.ts';
import { listed } from '../../observe/selectors/words.ts';
import { isRejection, admissionSourceText, operationText } from '../admission-text.ts';
import { answerOf } from '../answers/index.ts';
import { outageText } from '../answers/service.ts';
import { podsIn } from '../answers/users.ts';
import { controllerOf, type Subject } from '../subject.ts';
import type { Step } from '../why.ts';
import { Rank, type Facts, type Question } from './question.ts';
import { merged, makeStep } from './steps.ts';
import { stepsToCause } from './chain.ts';

const MAX_VERDICTS = 4;
const WORKLOADS = ['deployments', 'replicasets', 'statefulsets', 'daemonsets', 'controllers', 'jobs', 'cronjobs'];

export const admission: Question = {
  name: 'admission',
  text: 'Which webhook or policy rejected or changed it?',
  label: 'Which webhook or policy?',
  rank(facts, subject) {
    const last = verdictsAbout(facts, subject).at(-1);
    if (last === undefined) return undefined;
    return configurationKeyOf(last) === subject.key || isBlocked(facts, subject, last) ? Rank.first : Rank.next;
  },
  answer(facts, subject) {
    const all = verdictsAbout(facts, subject);
    const last = all.at(-1);
    if (last === undefined) return { bad: false, says: 'No webhook or policy has rejected or changed it.', steps: [] };
    // A controller repeats its request. The first attempt leads back to the reason.
    const isRepeated = (record: Admission): boolean => record.name === last.name && record.verdict === last.verdict;
    const firstAttempt = all[all.findLastIndex((record) => !isRepeated(record)) + 1] ?? last;
    const first = isRejection(last) ? firstAttempt : last;
    const together = all.filter(({ cause }) => cause === last.cause).slice(-MAX_VERDICTS);
    const [says = '', ...others] = [...new Set(together.toReversed().map(sentenceOf))];
    const since = first === last ? [] : [`This first happened at ${instant(first.at)}.`];
    return {
      bad: isRejection(last) && isBlocked(facts, subject, last),
      says,
      details: [...others, ...reasonsOf(facts, last), ...since, ...configurationTexts(subject, last)],
      steps: merged(outageOf(facts, last), stepsToCause(facts, first.cause), [first, ...together].map(stepOf)),
    };
  },
};

/** Oldest first. */
function verdictsAbout(facts: Facts, subject: Subject): readonly Admission[] {
  const { target, key = '', uid, involved } = subject;
  const all = facts.history.admissions.items;
  const notable = all.filter(({ verdict }) => verdict !== 'allowed');
  if (target.kind === 'command') {
    const own = notable.filter(({ cause }) => cause === target.id);
    return own.some(isRejection) ? own.filter(isRejection) : own;
  }
  if (all.length === 0 || (target.kind !== 'object' && target.kind !== 'pod')) return [];
  const judged = all.filter((record) => configurationKeyOf(record) === key);
  if (judged.length > 0) return judged;
  const { namespace = '', name } = partsOfKey(key);
  const [origin] = writesOf(facts.history, key, uid);
  const isOwnPod = podTestOf(facts, key);
  return notable.filter((record) => {
    const { request, cause, at } = record;
    if (request.namespace !== namespace || request.dryRun) return false;
    if (request.kind !== involved?.kind) return isRejection(record) && isOwnPod(record);
    const isCreation = cause !== undefined && cause === origin?.cause && ['', name].includes(request.name);
    return isCreation || (request.name === name && at > (origin?.at ?? 0));
  });
}

/** Tells whether a verdict is about a new pod of the workload. The pod has only the start of a name. */
function podTestOf({ world, history }: Facts, key: string): (admission: Admission) => boolean {
  if (!WORKLOADS.includes(partsOfKey(key).resource)) return () => false;
  const owned = [PREFIX.replicasets, PREFIX.jobs]
    .flatMap((prefix) => storedUnder(world, prefix).map((stored) => stored.key))
    .filter((childKey) => controllerOf(world, childKey) === key);
  const namePrefixes = [key, ...owned].map((ownerKey) => `${partsOfKey(ownerKey).name}-`);
  return ({ cause = '' }) => {
    const action = history.causes.get(cause)?.action;
    if (action?.by !== 'component' || action.verb !== 'create') return false;
    const name = action.name ?? action.generateName ?? '';
    return namePrefixes.some((start) => name.startsWith(start) && /^(\d+-?)?$/.test(name.slice(start.length)));
  };
}

/** The refusal explains the subject's present state. */
function isBlocked({ world, history, epoch }: Facts, subject: Subject, last: Admission): boolean {
  const { target, key = '', stored } = subject;
  if (!isRejection(last)) return false;
  if (target.kind === 'command' || configurationKeyOf(last) === key) return true;
  if (last.request.kind === subject.involved?.kind) return last.at > (stored?.at ?? Infinity);
  if (membersOf(world, key).some((pod) => (world.pods.get(pod.key)?.createdAt ?? 0) > last.at)) return false;
  return key.startsWith(PREFIX.jobs) || answerOf(world, history, subject, epoch)?.bad === true;
}

function sentenceOf(record: Admission): string {
  const source = `The ${admissionSourceText(record)}`;
  const request = `the request to ${operationText(record)}`;
  switch (record.verdict) {
    case 'allowed':
      return `${source} is responding again: it allowed ${request}.`;
    case 'changed':
      return `${source} changed ${listed(record.text.split(', '))} in ${request}.`;
    case 'warned':
      return `${source} warned about ${request}.`;
    case 'denied':
      return `${source} denied ${request}.`;
    case 'failed':
      return `${source} failed, so the API server rejected ${request}.`;
    case 'ignored':
      return `${source} failed, but failurePolicy Ignore allowed ${request}.`;
  }
}

function reasonsOf(facts: Facts, record: Admission): string[] {
  const { world } = facts;
  const { verdict, text, service, standIn, request } = record;
  if (verdict === 'changed' || verdict === 'allowed') return [];
  if (verdict === 'denied' || verdict === 'warned')
    return [`Message: ${text.replace(/^.*? denied (?:the )?request: /, '')}`];
  const key = PREFIX.services + (service ?? '');
  const target = world.objects.get(key);
  const { selector } = (target && readAs('services', target).spec) ?? {};
  const { namespace = '' } = partsOfKey(key);
  const selects = (labels?: Readonly<Record<string, string>>): boolean =>
    selector !== undefined && includesLabels(selector, labels);
  const isStandIn = podsIn(world, namespace).some(
    ({ metadata }) =>
      selects(metadata?.labels) &&
      [...(world.sandboxes.get(metadata?.uid ?? '')?.containers.values() ?? [])].some(
        ({ simulated }) => simulated === 'stand-in',
      ),
  );
  if (standIn === true || isStandIn)
    return ['Its Pod is a stand-in: Kubarium does not run the real program, so this webhook will never respond.'];
  const error = `Error: ${text.replace(/^Post "[^"]*": /, '')}`;
  const outage = webhookOutage(facts, record);
  if (outage === undefined) return [error];
  const isOwn =
    request.namespace === namespace &&
    [PREFIX.deployments, PREFIX.statefulsets, PREFIX.daemonsets]
      .flatMap((prefix) => storedUnder(world, prefix))
      .filter((workload) => partsOfKey(workload.key).namespace === namespace)
      .some(
        (workload) =>
          selects(readAs('deployments', workload).spec?.template?.metadata?.labels) &&
          podTestOf(facts, workload.key)(record),
      );
  const deadlock = "The webhook is blocking its own Pods, so it can't recover until you change its configuration.";
  return [`Its Service ${service} ${outageText(outage)}.`, ...(isOwn ? [deadlock] : []), error];
}

/** The steps that removed the webhook's Service, or left it without a Pod. */
function outageOf(facts: Facts, record: Admission): Step[] {
  const outage = record.verdict === 'failed' ? webhookOutage(facts, record) : undefined;
  return outage === undefined ? [] : causesOfService(facts, diagnoseService(facts, outage, record.at));
}

function configurationTexts({ key }: Subject, record: Admission): string[] {
  const { by, phase, configuration } = record;
  if (by === 'policy') return configuration === '' ? [] : [`The binding ${configuration} applies this policy.`];
  const kind = `${phase === 'mutating' ? 'Mutating' : 'Validating'}WebhookConfiguration`;
  return key === configurationKeyOf(record) ? [] : [`It is defined in ${kind} ${configuration}.`];
}

const DOES: Readonly<Record<Admission['verdict'], string>> = {
  allowed: 'allows the request',
  changed: 'mutates the object',
  warned: 'warns',
  denied: 'denies the request',
  failed: 'fails, so the request is rejected',
  ignored: 'fails, but the request continues',
};

function stepOf(record: Admission): Step {
  const { at, source, verdict } = record;
  return makeStep('program', at, admissionSourceText(record), DOES[verdict], {
    source,
    isKey: true,
    bad: isRejection(record),
  });
}
