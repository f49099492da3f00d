import { includesLabels } from '../../api/selector.ts';
import { isAnswered } from '../../api/visitors.ts';
import { nameIn } from '../../observe/store/stored.ts';
import { SECOND } from '../../sim/env.ts';
import { PREFIX, readAs } from '../../observe/model/parse.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { counted, listed } from '../../observe/selectors/words.ts';
import { object, Rank, sentences, type Moment, type Headline, type Teller } from './headline.ts';
import { failedVisits, recentVisits, visitsText } from './visits.ts';

/** Services and Ingresses: whether requests from outside find a pod. */
export const services: Teller = (moment) => {
  const endpoints = endpointsOf(moment.world);
  const newestFirst = (prefix: string): StoredObject[] => [...storedUnder(moment.world, prefix)].reverse();
  return [
    ...newestFirst(PREFIX.ingresses).flatMap((stored) => ofIngress(moment, stored, endpoints) ?? []),
    ...newestFirst(PREFIX.services).flatMap((stored) => ofService(moment, stored, endpoints) ?? []),
  ];
};

type Endpoints = ReadonlyMap<string, number>;

/** The number of ready endpoints by the key of their Service. */
function endpointsOf(world: World): Endpoints {
  const counts = new Map<string, number>();
  for (const stored of storedUnder(world, PREFIX.endpointslices)) {
    const { metadata, endpoints } = readAs('endpointslices', stored);
    const key = `${PREFIX.services}${metadata?.namespace ?? ''}/${metadata?.labels?.['kubernetes.io/service-name'] ?? ''}`;
    const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false).length;
    counts.set(key, (counts.get(key) ?? 0) + ready);
  }
  return counts;
}

function ofService(moment: Moment, stored: StoredObject, endpoints: Endpoints): Headline | undefined {
  const { world, now } = moment;
  const { metadata, spec, status } = readAs('services', stored);
  const name = nameIn(stored.key);
  const subject = object(stored.key);
  const { selector = {}, type } = spec ?? {};
  const labels = Object.entries(selector).map(([key, value]) => `${key}=${value}`);
  // The pods of a manifest follow its Service within a moment.
  const isEmpty = type !== 'ExternalName' && !endpoints.get(stored.key) && now - stored.createdAt > 2 * SECOND;
  const isSelected = (pod: StoredObject): boolean =>
    pod.key.startsWith(`${PREFIX.pods}${metadata?.namespace ?? ''}/`) &&
    includesLabels(selector, readAs('pods', pod).metadata?.labels);
  if (isEmpty && labels.length > 0 && ![...world.pods.values()].some(isSelected)) {
    const says = `The Service ${name} has no endpoints: its selector ${labels.join(',')} matches no pod.`;
    const failed = failedVisits(moment);
    const rank = failed !== '' || now - stored.at < moment.fresh ? Rank.traffic : Rank.lasting;
    return { topic: 'no-match', rank, bad: true, says, more: failed || 'Requests to it fail.', subject };
  }
  if (type !== 'LoadBalancer' || spec?.loadBalancerClass !== undefined) return undefined;
  const [address] = status?.loadBalancer?.ingress ?? [];
  if (address !== undefined) {
    const count = endpoints.get(stored.key) ?? 0;
    const leads = `The load balancer ${address.ip ?? address.hostname ?? ''} leads to ${counted(count, 'pod')} of the Service ${name}.`;
    const more = sentences(leads, visitsText(moment, SERVED));
    return count === 0
      ? undefined
      : { topic: 'calm', rank: Rank.calm, bad: false, says: 'All is well.', more, subject };
  }
  const says = `The Service ${name} has no external address yet.`;
  return world.objects.has(`${PREFIX.leases}kube-system/cloud-controller-manager`)
    ? {
        topic: 'no-address',
        rank: Rank.progress,
        bad: false,
        says,
        more: 'The cloud must create a load balancer for it.',
        subject,
        waits: true,
      }
    : {
        topic: 'no-cloud',
        rank: Rank.calm,
        bad: false,
        says,
        more: 'It gets none, because this cluster has no cloud.',
        subject,
      };
}

const SERVED = 'Visitors are served.';

function ofIngress(moment: Moment, stored: StoredObject, endpoints: Endpoints): Headline | undefined {
  const { world } = moment;
  const { metadata, spec, status: own } = readAs('ingresses', stored);
  const name = nameIn(stored.key);
  const subject = object(stored.key);
  const routes = (spec?.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).flatMap(({ path = '/', backend: { service } }) =>
      service === undefined
        ? []
        : [
            {
              from: `${host}${path}`,
              to: service.name,
              key: `${PREFIX.services}${metadata?.namespace ?? ''}/${service.name}`,
            },
          ],
    ),
  );
  if (routes.length === 0) return undefined;
  const annotated = metadata?.annotations?.['kubernetes.io/ingress.class'] !== undefined;
  if (!annotated && !world.objects.has(`/registry/ingressclasses/${spec?.ingressClassName ?? ''}`)) {
    const says = `No controller serves the Ingress ${name}.`;
    return {
      topic: 'no-controller',
      rank: Rank.lasting,
      bad: true,
      says,
      more: 'An Ingress alone routes nothing.',
      subject,
    };
  }
  const broken = routes.find(({ key }) => !endpoints.get(key));
  const isTakenUp = (own?.loadBalancer?.ingress ?? []).length > 0 || recentVisits(moment).some(isAnswered);
  if (broken === undefined && !isTakenUp) {
    const says = `The Ingress ${name} has no address yet.`;
    return {
      topic: 'ingress-starts',
      rank: Rank.routine,
      bad: false,
      says,
      more: 'Its controller must report one.',
      subject,
      waits: true,
    };
  }
  if (broken === undefined) {
    const says = `The Ingress ${name} routes ${listed(routes.map(({ from, to }) => `${from} to ${to}`))}.`;
    return { topic: 'ingress', rank: Rank.routine, bad: false, says, more: visitsText(moment, SERVED), subject };
  }
  const cause = `the Service ${broken.to} ${world.objects.has(broken.key) ? 'has no Ready pod' : 'does not exist'}`;
  const status = recentVisits(moment).findLast(({ status = 0 }) => status >= 500)?.status;
  const does = status === undefined ? 'cannot serve' : `answers ${status} for`;
  const says = `The Ingress ${name} ${does} ${broken.from}: ${cause}.`;
  const rank = failedVisits(moment) === '' ? Rank.lasting : Rank.traffic;
  return { topic: 'ingress-fails', rank, bad: true, says, more: failedVisits(moment), subject };
}
