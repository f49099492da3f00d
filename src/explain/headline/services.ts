import { diagnoseIngressController } from '../../observe/diagnosis/ingress-controller.ts';
import { diagnoseService, leadsNowhere } from '../../observe/diagnosis/service.ts';
import { backendsOf, isUnserved } from '../answers/ingress.ts';
import { ingressControllerHint, pendingAddressHint } from '../answers/local-cluster.ts';
import { forLackOf } from '../answers/missing-part.ts';
import { partState } from '../../observe/selectors/installed-parts.ts';
import { originAt } from '../questions/steps.ts';
import { noMatchText, outageText } from '../answers/service.ts';
import { isAnswered } from '../../api/visitors.ts';
import { SECOND } from '../../sim/env.ts';
import { PREFIX, readAs, nameIn } from '../../observe/store/stored.ts';
import type { StoredObject } from '../../observe/model/world.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import { object, Rank, sentences, type Moment, type Headline, type HeadlineRule } from './headline.ts';
import { failedVisits, recentVisits, visitsText } from './visits.ts';

/** The newest objects stand for all others, so that a large cluster costs no more. */
const MAX_OBJECTS = 40;

/** Services and Ingresses: whether requests from outside find a pod. */
export const services: HeadlineRule = (moment) => {
  const newestFirst = (prefix: string): StoredObject[] =>
    storedUnder(moment.world, prefix).slice(-MAX_OBJECTS).reverse();
  return [
    ...newestFirst(PREFIX.ingresses).flatMap((stored) => ofIngress(moment, stored) ?? []),
    ...newestFirst(PREFIX.services).flatMap((stored) => ofService(moment, stored) ?? []),
  ];
};

function ofService(moment: Moment, stored: StoredObject): Headline | undefined {
  const { world, now } = moment;
  const { metadata, spec, status } = readAs('services', stored);
  const name = nameIn(stored.key);
  const subject = object(stored.key);
  const reason = diagnoseService(moment, { namespace: metadata?.namespace ?? '', name });
  // The pods of a manifest follow its Service within a moment.
  if ((reason.kind === 'no-match' || reason.kind === 'unknown-target') && now - stored.createdAt > 2 * SECOND) {
    const owedBy = reason.kind === 'no-match' ? reason.owedBy : undefined;
    const why = reason.kind === 'unknown-target' ? `no Pod has a port named ${reason.target}` : noMatchText(reason);
    const says = `Service ${name} has no endpoints: ${why}.`;
    const failed = failedVisits(moment);
    const ownRank = failed !== '' || now - stored.at < moment.fresh ? Rank.traffic : Rank.lasting;
    // A headline about the workload or its Pods is closer to the cause.
    const rank = owedBy === undefined ? ownRank : Rank.routine;
    return { topic: 'no-match', rank, bad: true, says, more: failed || 'Requests to it will fail.', subject };
  }
  if (spec?.type !== 'LoadBalancer' || spec.loadBalancerClass !== undefined) return undefined;
  const [address] = status?.loadBalancer?.ingress ?? [];
  if (address !== undefined) {
    const count = reason.kind === 'ready' ? reason.endpoints.length : 0;
    const forwarding = `Load balancer ${address.ip ?? address.hostname ?? ''} forwards to ${counted(count, 'Pod')} behind Service ${name}.`;
    const more = sentences(forwarding, visitsText(moment, SERVED));
    return count === 0 || (world.localCluster && metadata?.namespace === 'kube-system')
      ? undefined
      : { topic: 'calm', rank: Rank.calm, bad: false, says: 'All is well.', more, subject };
  }
  const says = `Service ${name} has no external IP yet.`;
  const missing = forLackOf(moment, 'cloud-controller-manager', 'It stays pending');
  const origin = missing?.causes?.[0] && originAt(moment.history, missing.causes[0]);
  if (missing?.bad)
    return { topic: 'no-address', rank: Rank.pods, bad: true, says, more: missing.says, subject, origin };
  return partState(world, 'cloud-controller-manager') === 'installed'
    ? {
        topic: 'no-address',
        rank: Rank.progress,
        bad: false,
        says,
        more: 'It is waiting for the cloud provider to create a load balancer.',
        subject,
        waits: true,
      }
    : {
        topic: 'no-cloud',
        rank: Rank.calm,
        bad: false,
        says,
        more:
          pendingAddressHint(world) ??
          missing?.says ??
          'It will stay pending, because this cluster has no cloud provider.',
        subject,
      };
}

const SERVED = 'Requests are succeeding.';

const NONE_WATCHING = 'No controller is watching Ingresses, so its rules have no effect.';
const NONE_ACCEPTS = 'No running controller has accepted it, so its rules have no effect.';

function ofIngress(moment: Moment, stored: StoredObject): Headline | undefined {
  const { world } = moment;
  const name = nameIn(stored.key);
  const subject = object(stored.key);
  const routes = backendsOf(moment, stored, '');
  if (routes.length === 0) return undefined;
  const controller = diagnoseIngressController(world, stored);
  if (isUnserved(controller)) {
    const hint = controller.state === 'missing' && !controller.hasClass ? ingressControllerHint(world) : undefined;
    return {
      topic: 'no-controller',
      rank: Rank.lasting,
      bad: true,
      says: `Ingress ${name} has no ingress controller.`,
      more: sentences(controller.state === 'missing' ? NONE_WATCHING : NONE_ACCEPTS, hint),
      subject,
    };
  }
  const broken = routes.find(({ service }) => leadsNowhere(service));
  const isAdmitted = controller.hasAddress || recentVisits(moment).some(isAnswered);
  if (broken === undefined && (controller.state === 'pending' || !isAdmitted)) {
    return {
      topic: 'ingress-starts',
      rank: Rank.routine,
      bad: false,
      says: `Ingress ${name} has no ${controller.hasAddress ? 'controller' : 'address'} yet.`,
      more:
        controller.state === 'pending'
          ? 'No controller has accepted it so far.'
          : "Its controller hasn't published one.",
      subject,
      waits: true,
    };
  }
  if (broken === undefined) {
    const says = `Ingress ${name} routes ${listed(routes.map(({ where, service }) => `${where} to ${service.name}`))}.`;
    return { topic: 'ingress', rank: Rank.routine, bad: false, says, more: visitsText(moment, SERVED), subject };
  }
  const { service } = broken;
  const cause = `Service ${service.name} ${outageText(service)}`;
  const status = recentVisits(moment).findLast(({ status = 0 }) => status >= 500)?.status;
  const does = status === undefined ? 'cannot serve' : `is returning ${status} for`;
  const says = `Ingress ${name} ${does} ${broken.where}: ${cause}.`;
  const rank = failedVisits(moment) === '' ? Rank.lasting : Rank.traffic;
  return { topic: 'ingress-fails', rank, bad: true, says, more: failedVisits(moment), subject };
}
