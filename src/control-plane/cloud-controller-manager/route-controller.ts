// Creates a route of the cloud to the pods of each node. Models cloud-provider/controllers/route.
import type { Route } from '../../api/protocols/cloud.ts';
import { conditionOf } from '../../api/conditions.ts';
import type { Node, NodeCondition } from '../../api/types.gen.ts';
import { isCloudFailure, type CloudClient } from '../../client/cloud-client.ts';
import type { ControllerProgram, Write } from '../../client/controller/controller.ts';
import { event } from '../../client/controller/pod-control.ts';
import { isGone } from '../../client/controller/refusals.ts';
import { controller } from '../../client/controller/run-controller.ts';
import { Nodes } from '../../client/resources.ts';
import { formatTime } from '../../lib/time.ts';
import { SECOND, type Micros } from '../../sim/env.ts';

/** --route-reconciliation-period. */
const PERIOD = 10 * SECOND;

export function routeController(cloud: CloudClient): ControllerProgram {
  return controller({
    name: 'node-route-controller',
    component: 'route_controller',
    reads: [Nodes],
    reconcile: ({ cache, now }) => ({
      writes: [{ do: 'call', call: () => compare(cloud, cache.list(Nodes), now) }],
      again: PERIOD,
    }),
  });
}

/** The calls that the cloud needs, all at the same time. */
async function compare(cloud: CloudClient, nodes: readonly Node[], now: Micros): Promise<readonly Write[]> {
  const items = await routesOf(cloud);
  if (items === undefined) return [];
  const present = new Set(items.map(({ instance, destination }) => `${instance} ${destination}`));
  const wanted = new Set(nodes.map(routeOf));
  const old = items.filter(({ instance, destination }) => !wanted.has(`${instance} ${destination}`));
  const deletions = old.map(({ name }): Write => ({ do: 'call', call: () => remove(cloud, name) }));
  const creations = nodes.flatMap((node): readonly Write[] => {
    if (node.spec.podCIDR === undefined) return [];
    if (present.has(routeOf(node))) return withCondition(node, true, now);
    return [{ do: 'call', call: () => create(cloud, node, now) }];
  });
  const desired = nodes.filter((node) => node.spec.podCIDR !== undefined).length;
  return [
    { do: 'note', compared: [{ what: 'cloud routes, one for each node', desired, current: items.length }] },
    { do: 'all', writes: [...deletions, ...creations] },
  ];
}

/** Undefined: the cloud does not answer, so the controller waits for the next period. */
async function routesOf(cloud: CloudClient): Promise<readonly Route[] | undefined> {
  try {
    return (await cloud.get<{ readonly items: readonly Route[] }>('routes')).items;
  } catch (error) {
    if (!isCloudFailure(error)) throw error;
    return undefined;
  }
}

function routeOf({ metadata, spec }: Node): string {
  return `${metadata.name} ${spec.podCIDR ?? ''}`;
}

async function remove(cloud: CloudClient, name: string): Promise<readonly Write[]> {
  await cloud.send('DELETE', `routes/${name}`);
  return [{ do: 'note', action: `cloud API: delete route ${name}` }];
}

async function create(cloud: CloudClient, node: Node, now: Micros): Promise<readonly Write[]> {
  const { name, uid = '' } = node.metadata;
  const destination = node.spec.podCIDR ?? '';
  try {
    await cloud.send('PUT', `routes/kubernetes-${uid}`, { destination, instance: name });
    return [{ do: 'note', action: `cloud API: route ${destination} to ${name}` }, ...withCondition(node, true, now)];
  } catch (error) {
    if (!isCloudFailure(error)) throw error;
    const message = `Could not create route ${uid} ${destination} for node ${name}: ${error.message}`;
    return [event(node, 'Warning', 'FailedToCreateRoute', message), ...withCondition(node, false, now)];
  }
}

function withCondition(node: Node, isCreated: boolean, now: Micros): readonly Write[] {
  const time = formatTime(now);
  const condition: NodeCondition = {
    type: 'NetworkUnavailable',
    status: isCreated ? 'False' : 'True',
    reason: isCreated ? 'RouteCreated' : 'NoRouteCreated',
    message: isCreated ? 'RouteController created a route' : 'RouteController failed to create a route',
    lastHeartbeatTime: time,
    lastTransitionTime: time,
  };
  const before = conditionOf(node.status?.conditions, condition.type);
  if (before?.status === condition.status && before.reason === condition.reason) return [];
  return [
    {
      do: 'patch',
      resource: Nodes,
      name: node.metadata.name,
      type: 'application/strategic-merge-patch+json',
      patch: { status: { conditions: [condition] } },
      subresource: 'status',
      accepts: isGone,
    },
  ];
}
