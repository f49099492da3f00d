import {
  diagnoseIngressController,
  INGRESS_CLASSES,
  type IngressService,
} from '../../observe/diagnosis/ingress-controller.ts';
import { diagnoseService, leadsNowhere, type ServiceReason } from '../../observe/diagnosis/service.ts';
import type { Observed } from '../../observe/model/writes.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { listed } from '../../observe/selectors/words.ts';
import { nameIn, readAs } from '../../observe/store/stored.ts';
import type { StoredObject, World } from '../../observe/model/world.ts';
import type { Answer } from './answer.ts';
import { ingressControllerHint } from './local-cluster.ts';
import { lackOf } from './service.ts';

/** Says whether a controller serves an Ingress, and which of its paths lead nowhere. */
export function answerOfIngress(run: Observed, stored: StoredObject): Answer {
  const controller = diagnoseIngressController(run.world, stored);
  const paths = backendsOf(run, stored);
  const failures = paths.flatMap(({ where, service }) =>
    leadsNowhere(service) ? [`Requests to ${where} fail: Service ${service.name} ${lackOf(service)}.`] : [],
  );
  if (isUnserved(controller))
    return { bad: true, says: unservedText(controller), details: remediesOf(run.world, controller) };
  const details = progressTexts(controller);
  const [first, ...others] = failures;
  if (first !== undefined) return { bad: true, says: first, details: [...others, ...details] };
  const routes = paths.map(({ where, service }) => `${where} routes to Service ${service.name}.`);
  if (paths.length === 0) return { bad: false, says: 'None of its paths routes to a Service.', details };
  const hasAlias = paths.some(({ service }) => service.kind === 'alias');
  const says = `Every path routes to a ready endpoint${hasAlias ? ' or an ExternalName Service' : ''}.`;
  return { bad: false, says, details: [...routes, ...details] };
}

export const isUnserved = ({ state }: IngressService): boolean => state === 'missing' || state === 'ignored';

function unservedText({ state, className, hasClass }: IngressService): string {
  if (className === undefined && state === 'missing') return 'No controller is watching Ingresses.';
  if (className === undefined) return 'No controller serves it because it has no IngressClass.';
  if (!hasClass) return `No controller serves it because IngressClass ${className} does not exist.`;
  return state === 'missing'
    ? `IngressClass ${className} exists, but no controller is watching Ingresses.`
    : `None of the running ingress controllers has accepted it, although IngressClass ${className} exists.`;
}

function remediesOf(world: World, { state, hasClass }: IngressService): string[] {
  if (hasClass) return [];
  const classes = storedUnder(world, INGRESS_CLASSES).map(({ key }) => nameIn(key));
  if (classes.length > 0) return [`The cluster has IngressClass ${listed(classes)}, which ingressClassName can name.`];
  if (state === 'ignored') return ['An ingress controller is running, but the cluster has no IngressClass.'];
  return [ingressControllerHint(world) ?? 'Install a controller: kubectl apply -f ingress-nginx.yaml'];
}

function progressTexts({ state, hasAddress }: IngressService): string[] {
  if (state === 'pending') return ['No controller has accepted it yet.'];
  if (state === 'unknown') return ["It has an address, but Kubarium can't tell whether a controller serves it."];
  return hasAddress ? [] : ["Its controller serves it, but hasn't published an address."];
}

/** The Service behind each path of an Ingress. */
export function backendsOf(
  run: Observed,
  stored: StoredObject,
  anyHost = '*',
): { where: string; service: ServiceReason }[] {
  const { spec, metadata: { namespace = '' } = {} } = readAs('ingresses', stored);
  const paths = (spec?.rules ?? []).flatMap(({ host = anyHost, http }) =>
    (http?.paths ?? []).map(({ path = '/', backend }) => ({ where: `${host}${path}`, backend })),
  );
  if (spec?.defaultBackend !== undefined) paths.push({ where: 'any other address', backend: spec.defaultBackend });
  return paths.flatMap(({ where, backend: { service } }) =>
    service ? [{ where, service: diagnoseService(run, { namespace, ...service }) }] : [],
  );
}
