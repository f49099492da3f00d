import { hasFeature } from '../../../api/features.ts';
import type { Handle, PluginArgs, SchedulerPlugin } from '../framework.ts';
import { defaultBinder } from './default-binder/default-binder.ts';
import { defaultPreemption } from './default-preemption/default-preemption.ts';
import { dynamicResources } from './dynamic-resources/dynamic-resources.ts';
import { imageLocality } from './image-locality/image-locality.ts';
import { interPodAffinity } from './inter-pod-affinity/inter-pod-affinity.ts';
import { nodeAffinity } from './node-affinity/node-affinity.ts';
import { nodeDeclaredFeatures } from './node-declared-features/node-declared-features.ts';
import { nodeName } from './node-name/node-name.ts';
import { nodePorts } from './node-ports/node-ports.ts';
import { nodeResourcesBalancedAllocation } from './node-resources-balanced-allocation/node-resources-balanced-allocation.ts';
import { nodeResourcesFit } from './node-resources-fit/node-resources-fit.ts';
import { nodeVolumeLimits } from './node-volume-limits/node-volume-limits.ts';
import { nodeUnschedulable } from './node-unschedulable/node-unschedulable.ts';
import { podTopologySpread } from './pod-topology-spread/pod-topology-spread.ts';
import { schedulingGates } from './scheduling-gates/scheduling-gates.ts';
import { taintToleration } from './taint-toleration/taint-toleration.ts';
import { volumeBinding } from './volume-binding/volume-binding.ts';
import { volumeRestrictions } from './volume-restrictions/volume-restrictions.ts';
import { volumeZone } from './volume-zone/volume-zone.ts';

/** Plugins in upstream's default order (pkg/scheduler/apis/config/v1/default_plugins.go). All steps run in this order. */
export const createPlugins = (
  handle: Handle,
  args: Readonly<Record<string, PluginArgs>> = {},
): readonly SchedulerPlugin[] => [
  schedulingGates,
  nodeUnschedulable,
  nodeName,
  taintToleration,
  nodeAffinity(args['NodeAffinity']),
  nodePorts,
  nodeResourcesFit(args['NodeResourcesFit']),
  volumeRestrictions(handle),
  nodeVolumeLimits(handle),
  volumeBinding(handle),
  volumeZone(handle),
  podTopologySpread(args['PodTopologySpread']),
  interPodAffinity(handle, args['InterPodAffinity']),
  dynamicResources(handle),
  defaultPreemption(handle, args['DefaultPreemption']),
  nodeResourcesBalancedAllocation(handle),
  imageLocality(handle),
  defaultBinder(handle),
  ...(hasFeature(handle.release, 'NodeDeclaredFeatures') ? [nodeDeclaredFeatures] : []),
];
