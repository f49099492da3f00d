// Whether an ingress controller serves an Ingress. Each controller has its own rules for classes, so each notes what it serves.
import { SECOND } from '../../sim/env.ts';
import type { StoredObject, World } from '../model/world.ts';
import { readAs } from '../store/stored.ts';

export const INGRESS_CLASSES = '/registry/ingressclasses/';
const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';

/**
 * - served: a running controller has it in its configuration.
 * - unknown: it has a class and an address, which may come from the user's own controller.
 * - pending: the Ingress or its class is new, so a controller may be about to take it.
 * - ignored: controllers are running, but none has taken it.
 * - missing: no controller is running.
 */
export type ControllerState = 'served' | 'unknown' | 'pending' | 'ignored' | 'missing';

export interface IngressService {
  readonly state: ControllerState;
  /** From its spec, or else from the old annotation. */
  readonly className: string | undefined;
  readonly hasClass: boolean;
  readonly hasAddress: boolean;
}

/** A controller syncs a change within this time. */
const SYNC_TIME = 5 * SECOND;
/** A controller's manifest has its IngressClass, and its Pod may need this long to start. */
const START_TIME = 60 * SECOND;

export function diagnoseIngressController(world: World, stored: StoredObject): IngressService {
  const { metadata, spec, status } = readAs('ingresses', stored);
  const className = spec?.ingressClassName ?? metadata?.annotations?.[CLASS_ANNOTATION];
  const ingressClass = world.objects.get(INGRESS_CLASSES + (className ?? ''));
  const hasAddress = (status?.loadBalancer?.ingress ?? []).length > 0;
  const facts = { className, hasClass: ingressClass !== undefined, hasAddress };
  const name = `${metadata?.namespace ?? ''}/${metadata?.name ?? ''}`;
  const controllers = [...world.processes.values()].filter(({ ingresses }) => ingresses !== undefined);
  const running = controllers.filter(({ state }) => state !== 'exited');
  const owners = controllers.filter(({ ingresses }) => ingresses?.includes(name));
  if (owners.some((owner) => running.includes(owner))) return { ...facts, state: 'served' };
  if (hasAddress && facts.hasClass && owners.length === 0) return { ...facts, state: 'unknown' };
  const isSyncing = running.length > 0 && world.now - stored.at < SYNC_TIME;
  const isStarting =
    owners.length === 0 && ingressClass !== undefined && world.now - ingressClass.createdAt < START_TIME;
  if (isSyncing || isStarting) return { ...facts, state: 'pending' };
  return { ...facts, state: running.length > 0 ? 'ignored' : 'missing' };
}
