// Models pkg/scheduler/framework/plugins/dynamicresources.
import { canBeReserved, claimNameOf, foreignClaim, isReservedFor, notCreated } from '../../../../api/devices/claims.ts';
import { matchesTerm } from '../../../../api/node-affinity.ts';
import type { AllocationResult, KubeObject, Pod, ResourceClaim, ResourceSlice } from '../../../../api/types.gen.ts';
import { DeviceClasses, ResourceClaims, ResourceSlices } from '../../../../client/resources.ts';
import { deepEqual } from '../../../../lib/json.ts';
import type { StateKey } from '../../cycle-state.ts';
import type { Change, Handle, Rejection, SchedulerPlugin } from '../../framework.ts';
import { ignoreFailure } from '../../ignore-failure.ts';
import { AssumedClaims } from './assumed-claims.ts';
import { bindClaim } from './bind-claim.ts';
import { lateAllocate, loadAllocator } from './late-allocator.ts';
import { completeSlices, deviceKey, devicesOn, inAllocationOrder } from './pools.ts';

/** What the plugin finds out once per cycle, and what its filters add. */
interface State {
  readonly claims: readonly ResourceClaim[];
  readonly slices: readonly ResourceSlice[];
  readonly allocated: ReadonlySet<string>;
  /** Allocations of the claims that have none yet, by the node's name. */
  readonly found: Map<string, readonly AllocationResult[]>;
  /** Allocated claims that were out of reach on a node. */
  readonly unavailable: Set<ResourceClaim>;
}

const state: StateKey<State> = { name: 'DynamicResources' };
const NO_CLAIMS: State = { claims: [], slices: [], allocated: new Set(), found: new Map(), unavailable: new Set() };

/** Allocates devices for the pod's claims on the chosen node. */
export function dynamicResources(handle: Handle): SchedulerPlugin {
  const { client, env, informers } = handle;
  const claims = new AssumedClaims(informers);
  const classes = informers.for(DeviceClasses);
  const slices = informers.for(ResourceSlices);
  // Selectors run only for claims with a class. Loading takes no virtual time, so it ends before the next cycle.
  classes.onChange(() => env.spawn(() => loadAllocator(env)));

  /** The pod's claims, or the reason why one of them is unusable. */
  function claimsOf(pod: Pod): readonly ResourceClaim[] | string {
    const found: ResourceClaim[] = [];
    for (const entry of pod.spec.resourceClaims ?? []) {
      const name = claimNameOf(pod, entry);
      if (name === 'none') continue;
      if (name === 'missing') return notCreated(pod);
      const claim = claims.get(`${pod.metadata.namespace ?? ''}/${name.name}`);
      if (claim === undefined) return `resourceclaim.resource.k8s.io "${name.name}" not found`;
      if (claim.metadata.deletionTimestamp !== undefined) return `resourceclaim "${name.name}" is being deleted`;
      const foreign = name.isGenerated ? foreignClaim(pod, claim) : undefined;
      if (foreign !== undefined) return foreign;
      found.push(claim);
    }
    return found;
  }

  function missingClass({ spec }: ResourceClaim): string | undefined {
    for (const { name, exactly, firstAvailable = [] } of spec.devices?.requests ?? []) {
      const wanted = exactly === undefined ? firstAvailable : [{ ...exactly, name: '' }];
      for (const { name: sub, deviceClassName } of wanted) {
        if (classes.get(deviceClassName) !== undefined) continue;
        return `request ${sub === '' ? name : `${name}/${sub}`}: device class ${deviceClassName} does not exist`;
      }
    }
    return undefined;
  }

  function problemOf(claim: ResourceClaim, pod: Pod): string | undefined {
    const isAllocated = claim.status?.allocation !== undefined;
    if (isAllocated) return canBeReserved(claim) || isReservedFor(pod, claim) ? undefined : 'resourceclaim in use';
    const { name, namespace = '' } = claim.metadata;
    if (claims.isPending(claim)) return `resource claim ${namespace}/${name} is in the process of being allocated`;
    return missingClass(claim);
  }

  return {
    name: 'DynamicResources',
    wakesOn: [
      'Node/Add',
      'Node/UpdateLabel',
      'Node/UpdateAllocatable',
      'Pod/Update',
      'DeviceClass/Add',
      'DeviceClass/Update',
      'ResourceClaim/Add',
      'ResourceClaim/Update',
      'ResourceSlice/Add',
      'ResourceSlice/Update',
    ],
    hint(pod, change) {
      if (!change.event.startsWith('ResourceClaim/')) return true;
      const own = claimsOf(pod);
      return typeof own !== 'string' && helps(change, own);
    },
    preEnqueue(pod) {
      const found = claimsOf(pod);
      return typeof found === 'string' ? unresolvable(found) : undefined;
    },
    preFilter(pod, _snapshot, cycle) {
      cycle.set(state, NO_CLAIMS);
      const found = claimsOf(pod);
      if (typeof found === 'string') return unresolvable(found);
      if (found.length === 0) return 'skip';
      for (const claim of found) {
        const problem = problemOf(claim, pod);
        if (problem !== undefined) return unresolvable(problem);
      }
      cycle.set(state, {
        claims: found,
        slices: inAllocationOrder(completeSlices(slices.list()), handle.release),
        allocated: claims.allocatedDevices(),
        found: new Map(),
        unavailable: new Set(),
      });
      return undefined;
    },
    filter(_pod, { node }, cycle) {
      const { claims: all, slices: usable, allocated, found, unavailable } = cycle.get(state) ?? NO_CLAIMS;
      const farAway = all.filter(({ status }) => {
        const terms = status?.allocation?.nodeSelector?.nodeSelectorTerms;
        return terms !== undefined && !terms.some((term) => matchesTerm(term, node));
      });
      const pending = all.filter(isUnallocated);
      if (pending.length > 0) {
        const results = lateAllocate(
          pending,
          node,
          devicesOn(node, usable),
          ({ device, ...rest }) => allocated.has(deviceKey({ ...rest, device: device.name })),
          (name) => classes.get(name),
        );
        if (results === undefined) return unresolvable('cannot allocate all claims');
        found.set(node.metadata.name, results);
      }
      for (const claim of farAway) unavailable.add(claim);
      return farAway.length === 0 ? undefined : unresolvable('resourceclaim not available on the node');
    },
    /** "not found" is upstream's error for missing state: another plugin's `preFilter` ended the cycle. */
    postFilter(pod, { cycle }) {
      const known = cycle.get(state);
      if (known === undefined) return { kind: 'error', message: 'not found' };
      if (known.claims.length === 0) return { kind: 'unschedulable', message: 'no new claims to deallocate' };
      const idle = [...known.unavailable].find(({ status }) =>
        (status?.reservedFor ?? []).every(({ uid }) => uid === pod.metadata.uid),
      );
      if (idle === undefined) return { kind: 'unschedulable', message: 'still not schedulable' };
      const free = { ...idle, status: {} };
      env.spawn(() => ignoreFailure(client.update(ResourceClaims, free, { subresource: 'status' })));
      return { kind: 'unschedulable', message: 'deallocation of ResourceClaim completed' };
    },
    reserve(_pod, node, cycle) {
      const { claims: all, found } = cycle.get(state) ?? NO_CLAIMS;
      all.filter(isUnallocated).forEach((claim, i) => {
        const allocation = found.get(node)?.[i];
        if (allocation !== undefined) claims.begin(claim, allocation);
      });
      return undefined;
    },
    unreserve(pod, _node, cycle) {
      for (const claim of cycle.get(state)?.claims ?? []) {
        claims.end(claim);
        const { uid, name, namespace = '' } = claim.metadata;
        const current = claims.get(`${namespace}/${name}`);
        if (current?.status?.allocation === undefined || !isReservedFor(pod, current)) continue;
        const patch = { metadata: { uid }, status: { reservedFor: [{ $patch: 'delete', uid: pod.metadata.uid }] } };
        const type = 'application/strategic-merge-patch+json';
        const options = { subresource: 'status' };
        env.spawn(() => ignoreFailure(client.patch(ResourceClaims, name, namespace, type, patch, options)));
      }
    },
    async preBind(pod, node, cycle) {
      const { claims: all, found } = cycle.get(state) ?? NO_CLAIMS;
      const pending = all.filter(isUnallocated);
      for (const claim of all) {
        if (isReservedFor(pod, claim)) continue;
        const allocation = found.get(node)?.[pending.indexOf(claim)];
        claims.end(claim, await bindClaim(client, claim, pod, allocation));
      }
    },
  };
}

function isUnallocated({ status }: ResourceClaim): boolean {
  return status?.allocation === undefined;
}

function unresolvable(reason: string): Rejection {
  return { reasons: [reason], unresolvable: true };
}

/** Freed devices help every pod. Other changes help the claim's own pods. Models isSchedulableAfterClaimChange. */
function helps({ object, old }: Change, own: readonly ResourceClaim[]): boolean {
  const [now, before] = [statusOf(object), statusOf(old)];
  if (before?.allocation !== undefined && now?.allocation === undefined) return true;
  if (!own.some(({ metadata }) => metadata.uid === object.metadata.uid)) return false;
  return old === undefined || !deepEqual(now, before);
}

function statusOf(claim: KubeObject | undefined): ResourceClaim['status'] {
  return (claim as ResourceClaim | undefined)?.status;
}
