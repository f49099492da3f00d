import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Pod } from '../../api/types.gen.ts';
import { logError } from '../../client/klog.ts';
import { scanJson } from '../../api/json-scan.ts';
import { isObject } from '../../lib/json.ts';
import { formatNanoTime } from '../../lib/time.ts';
import { readYaml } from '../../lib/yaml/index.ts';
import { SECOND, type Env } from '../../sim/env.ts';
import { ANNOTATION, messageOf, uidOf } from './format.ts';

/** --file-check-frequency */
const CHECK_PERIOD = 20 * SECOND;

interface Handlers {
  set(pod: Pod): void;
  remove(pod: Pod): void;
}

/** Reads static pods from a directory. Models pkg/kubelet/config/file.go. */
export class StaticPods {
  readonly #env: Env;
  readonly #directory: string;
  readonly #nodeName: string;
  readonly #texts = new Map<string, string>();
  readonly #pods = new Map<string, Pod>();

  constructor(env: Env, directory: string, nodeName: string) {
    this.#env = env;
    this.#directory = directory;
    this.#nodeName = nodeName;
  }

  start(on: Handlers): void {
    const check = (): void => {
      this.#check(on);
      this.#env.after(CHECK_PERIOD, check);
    };
    check();
    this.#watch(on);
  }

  /** The kubelet notices a change at once. */
  #watch(on: Handlers): void {
    this.#env.disk.watch(`${this.#directory}/`, () => {
      this.#watch(on);
      this.#check(on, true);
    });
  }

  /** A changed file that is no pod has no effect until the next regular check, which removes its pod. */
  #check(on: Handlers, changed = false): void {
    const found = new Map<string, string>();
    for (const path of this.#env.disk.list(`${this.#directory}/`)) {
      const name = path.slice(this.#directory.length + 1);
      if (!name.startsWith('.') && !name.includes('/')) found.set(path, this.#env.disk.read(path) ?? '');
    }
    const pods = new Map<string, Pod | undefined>();
    for (const [path, text] of found) {
      if (this.#texts.get(path) === text) continue;
      const pod = this.#decode(path, text, changed);
      if (pod !== undefined || !changed) pods.set(path, pod);
    }
    for (const [path] of [...this.#texts]) {
      if (!pods.has(path) && this.#env.disk.read(path) !== undefined) continue;
      const pod = this.#pods.get(path);
      this.#texts.delete(path);
      this.#pods.delete(path);
      if (pod !== undefined) on.remove(pod);
    }
    for (const [path, pod] of pods) {
      this.#texts.set(path, found.get(path) ?? '');
      if (pod === undefined || [...this.#pods.values()].some((other) => uidOf(other) === uidOf(pod))) continue;
      this.#pods.set(path, pod);
      on.set(pod);
    }
  }

  #decode(path: string, text: string, changed: boolean): Pod | undefined {
    let manifest: unknown;
    try {
      manifest = text.startsWith('{') ? parseJson(text) : readYaml(text);
    } catch (error) {
      this.#refuse(path, messageOf(error), changed);
      return undefined;
    }
    if (isPod(manifest)) return staticPod(manifest, text, this.#nodeName, this.#env.now());
    this.#refuse(path, 'no kind "Pod"', changed);
    return undefined;
  }

  #refuse(path: string, problem: string, changed: boolean): void {
    const error = `${path}: couldn't parse as pod(${problem}), please check config file`;
    if (changed)
      logError(
        this.#env,
        'file.go:108',
        'Unable to process watch event',
        `can't process config file "${path}": ${error}`,
      );
    else logError(this.#env, 'file.go:187', 'Could not process manifest file', error, { path });
  }
}

/** A text that starts as JSON must be JSON. The error is Go's, not the JavaScript engine's. Models apimachinery's yaml.ToJSON. */
function parseJson(text: string): unknown {
  const { error } = scanJson(text);
  if (error !== undefined) throw new Error(error);
  return JSON.parse(text);
}

function isPod(value: unknown): value is Pod {
  return (
    isObject(value) &&
    value['kind'] === 'Pod' &&
    isObject(value['metadata']) &&
    isObject(value['spec']) &&
    Array.isArray(value['spec']['containers'])
  );
}

/** Adds the kubelet's own fields and the API's defaults to a static pod. */
export function staticPod(pod: Pod, text: string, nodeName: string, now: number): Pod {
  const uid = pod.metadata.uid ?? bytesToHex(sha256(utf8ToBytes(`host:${nodeName}\n${text}`))).slice(0, 32);
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...pod.metadata,
      uid,
      name: `${pod.metadata.name}-${nodeName}`,
      namespace: pod.metadata.namespace ?? 'default',
      generation: 1,
      annotations: {
        ...pod.metadata.annotations,
        [ANNOTATION.hash]: uid,
        [ANNOTATION.seen]: formatNanoTime(now),
        [ANNOTATION.source]: 'file',
      },
    },
    spec: {
      ...pod.spec,
      nodeName,
      restartPolicy: pod.spec.restartPolicy ?? 'Always',
      terminationGracePeriodSeconds: pod.spec.terminationGracePeriodSeconds ?? 30,
      dnsPolicy: pod.spec.dnsPolicy ?? 'ClusterFirst',
      enableServiceLinks: pod.spec.enableServiceLinks ?? true,
      tolerations: [
        ...(pod.spec.tolerations ?? []).filter(
          ({ operator, effect, key }) => !(operator === 'Exists' && effect === 'NoExecute' && key === undefined),
        ),
        { effect: 'NoExecute', operator: 'Exists' },
      ],
      containers: pod.spec.containers.map((container) => ({
        ...container,
        imagePullPolicy:
          container.imagePullPolicy ?? (/:latest$|^[^:@]*$/.test(container.image ?? '') ? 'Always' : 'IfNotPresent'),
        terminationMessagePath: container.terminationMessagePath ?? '/dev/termination-log',
        terminationMessagePolicy: container.terminationMessagePolicy ?? 'File',
      })),
    },
  };
}
