// Copies the overhead, node selector and tolerations of a pod's RuntimeClass into the pod. Models plugin/pkg/admission/runtimeclass.
import { POD, RUNTIME_CLASS } from '../../../api/kinds/index.ts';
import { quote } from '../../../api/status.ts';
import type { KubeObject, Pod, RuntimeClass, Toleration } from '../../../api/types.gen.ts';
import { deepEqual } from '../../../lib/json.ts';
import { sortedKeys } from '../../../lib/order.ts';
import { asPod } from '../resources/pod.ts';
import type { AdmissionAttributes, AdmissionPlugin, Server } from '../server.ts';
import { forbiddenPod } from './forbidden-pod.ts';

const DIFFERENT_OVERHEAD = "Pod's Overhead doesn't match RuntimeClass's defined Overhead";
const OVERHEAD_ALONE = 'Pod Overhead set without corresponding RuntimeClass defined Overhead';

export const runtimeClass: AdmissionPlugin = {
  name: 'RuntimeClass',
  async admit(server, attributes, object) {
    if (!isNewPod(attributes)) return object;
    const pod = asPod(object);
    const found = await classOf(server, pod);
    return found === undefined ? object : withScheduling(withOverhead(pod, found), found);
  },
  async validate(server, attributes, object) {
    if (object === undefined || !isNewPod(attributes)) return;
    const pod = asPod(object);
    const { overhead } = pod.spec;
    const wanted = (await classOf(server, pod))?.overhead?.podFixed;
    if (deepEqual(overhead ?? {}, wanted ?? {})) return;
    throw rejected(pod, wanted === undefined ? OVERHEAD_ALONE : DIFFERENT_OVERHEAD);
  },
};

function isNewPod({ operation, kind, subresource }: AdmissionAttributes): boolean {
  return kind === POD && operation === 'CREATE' && subresource === '';
}

function rejected(pod: Pod, cause: string): Error {
  return forbiddenPod(pod, `pod rejected: ${cause}`);
}

async function classOf(server: Server, pod: Pod): Promise<RuntimeClass | undefined> {
  const name = pod.spec.runtimeClassName;
  if (name === undefined) return undefined;
  const key = RUNTIME_CLASS.storagePrefix + name;
  // The cache may not know a new class yet.
  const found = server.storage(RUNTIME_CLASS).cache.get(key) ?? (await server.store.get(key));
  if (found === undefined) throw rejected(pod, `RuntimeClass ${quote(name)} not found`);
  return found as KubeObject as RuntimeClass;
}

function withOverhead(pod: Pod, { overhead }: RuntimeClass): Pod {
  if (overhead?.podFixed === undefined) return pod;
  if (pod.spec.overhead !== undefined && !deepEqual(pod.spec.overhead, overhead.podFixed))
    throw rejected(pod, DIFFERENT_OVERHEAD);
  return { ...pod, spec: { ...pod.spec, overhead: overhead.podFixed } };
}

function withScheduling(pod: Pod, { scheduling }: RuntimeClass): Pod {
  if (scheduling === undefined) return pod;
  const { nodeSelector: own = {}, tolerations = [] } = pod.spec;
  const { nodeSelector = {}, tolerations: more = [] } = scheduling;
  for (const key of sortedKeys(nodeSelector)) {
    const [wanted = '', given] = [nodeSelector[key], own[key]];
    if (given === undefined || given === wanted) continue;
    const cause = `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${wanted}; pod.spec.nodeSelector[${key}] = ${given}`;
    throw forbiddenPod(pod, cause);
  }
  const selector = { ...own, ...nodeSelector };
  const all = withoutRedundant([...tolerations, ...more]);
  return {
    ...pod,
    spec: {
      ...pod.spec,
      ...(Object.keys(selector).length === 0 ? {} : { nodeSelector: selector }),
      ...(all.length === 0 ? {} : { tolerations: all }),
    },
  };
}

/** Drops each toleration that another one includes. Models MergeTolerations of pkg/util/tolerations. */
function withoutRedundant(tolerations: readonly Toleration[]): Toleration[] {
  const kept: Toleration[] = [];
  for (const [index, toleration] of tolerations.entries()) {
    const later = tolerations.slice(index + 1).filter((other) => !deepEqual(other, toleration));
    if (![...kept, ...later].some((other) => includes(other, toleration))) kept.push(toleration);
  }
  return kept;
}

function includes(wide: Toleration, narrow: Toleration): boolean {
  if (deepEqual(wide, narrow)) return true;
  const { key = '', effect = '', operator, tolerationSeconds = Infinity } = wide;
  if (key !== (narrow.key ?? '') && (key !== '' || operator !== 'Exists')) return false;
  if (effect !== '' && effect !== narrow.effect) return false;
  if (effect === 'NoExecute' && Number(narrow.tolerationSeconds ?? Infinity) > Number(tolerationSeconds)) return false;
  return operator === 'Exists' || (narrow.operator === 'Equal' && narrow.value === wide.value);
}
