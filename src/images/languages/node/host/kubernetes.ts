// The host's half of `kubarium:client`: requests and watches with the client that the cluster's own controllers use.
import type { KubeObject } from '../../../../api/types.gen.ts';
import type { Client } from '../../../../client/client.ts';
import { createInformer } from '../../../../client/create-informer.ts';
import type { Resource } from '../../../../client/resources.ts';
import { stringifyJson } from '../../../../lib/json-int64.ts';
import { SECOND, type Cancel, type Env } from '../../../../sim/env.ts';
import type { KubernetesCalls, Selection, WatchEvent } from '../protocol-kube.ts';
import { ChangeQueue } from './change-queue.ts';
import { ClusterApi, failureOf, METHODS } from './cluster-api.ts';
import { GuestError, type NodeProcess } from './process.ts';

const MAX_OPEN_CALLS = 1000;
const MAX_WATCHES = 100;
/** The host's work for a request. */
const CALL_STEPS = 20_000;
/** A watch for an unknown kind asks again after this time. */
const DISCOVERY_RETRY = 5 * SECOND;

interface Watch {
  readonly queue: ChangeQueue;
  readonly stop: Cancel;
}

export function kubernetesCalls(process: NodeProcess): KubernetesCalls {
  const { env } = process.task;
  const watches = new Map<number, Watch>();
  let connected: ClusterApi | undefined;
  let openCalls = 0;
  const connect = (): ClusterApi => (connected ??= new ClusterApi(process.task));
  process.onExit(() => {
    for (const { stop } of watches.values()) stop();
    connected?.client.close();
  });

  return {
    kubeCall(handle, call) {
      const api = connect();
      checkLimit(openCalls, MAX_OPEN_CALLS, 'open requests');
      checkTexts(call);
      if (!Object.hasOwn(METHODS, call.verb)) throw new TypeError();
      openCalls++;
      process.charge(CALL_STEPS);
      const cause = env.cause();
      const send = async (): Promise<void> => {
        const result = await api.call(call, cause).catch(failureOf);
        openCalls--;
        env.because(cause, () => process.emit(handle, result));
      };
      process.defer(() => env.spawn(send));
    },
    kubeWatch(handle, selection) {
      checkLimit(watches.size, MAX_WATCHES, 'watches');
      checkTexts(selection);
      watches.get(handle)?.stop();
      watches.set(
        handle,
        watch(env, connect(), selection, (event) => process.emit(handle, event)),
      );
    },
    kubeDone: (handle, hasFailed) => (watches.get(handle)?.queue.done(hasFailed) ?? 0) / SECOND,
    kubeStop(handle) {
      watches.get(handle)?.stop();
      watches.delete(handle);
    },
    kubeIdentity: () => ({ namespace: connect().namespace, pod: connect().pod }),
  };
}

function checkLimit(count: number, limit: number, what: string): void {
  if (count >= limit)
    throw new GuestError(`kubarium:client allows ${limit} ${what} in one process`, { code: 'EMFILE' });
}

/** Half of a surrogate pair has no form in a URL. */
function checkTexts(fields: Selection): void {
  for (const [name, value] of Object.entries({ ...fields, kind: fields.kind }))
    if (typeof value !== 'string' || /\p{Surrogate}/u.test(value))
      throw new GuestError(`kubarium:client: "${name}" must be a valid string`, { code: 'ERR_INVALID_ARG_VALUE' });
}

function watch(env: Env, api: ClusterApi, selection: Selection, report: (event: WatchEvent) => void): Watch {
  const queue = new ChangeQueue(env, (type, object) => report({ type, object: stringifyJson(object) }));
  const stops: Cancel[] = [() => queue.stop()];
  let isStopped = false;

  function start(resource: Resource): void {
    const { namespace, labelSelector = '', fieldSelector = '' } = selection;
    const scope = namespace === undefined ? {} : { namespace: encodeURIComponent(namespace) };
    // The Belief view and the invariants read the notes of informers. They cover only the cluster's own components.
    const untraced = { ...env, trace: () => {} };
    const options = { ...scope, labelSelector, fieldSelector };
    // An informer that stops during its list would still open its watch.
    const client: Client = { ...api.client, watch: (...args) => (isStopped ? () => {} : api.client.watch(...args)) };
    const informer = createInformer(untraced, client, resource, options, (error) => report(failureOf(error)));
    stops.push(informer.onChange(enqueue), () => informer.stop());
    informer.start();
  }

  function enqueue(object: KubeObject | undefined, old: KubeObject | undefined): void {
    const isSame = object?.metadata.uid === old?.metadata.uid && object !== undefined && old !== undefined;
    if (old !== undefined && !isSame) queue.add('DELETED', old);
    if (object !== undefined) queue.add(isSame ? 'MODIFIED' : 'ADDED', object);
  }

  env.spawn(async () => {
    while (!isStopped) {
      const found = await api.find(selection).catch(failureOf);
      if (isStopped) return;
      if ('plural' in found) return start(found);
      report(found);
      await env.sleep(DISCOVERY_RETRY);
    }
  });
  return {
    queue,
    stop() {
      isStopped = true;
      for (const stop of stops) stop();
    },
  };
}
