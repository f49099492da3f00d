// The kinds that the garbage collector watches. Models GarbageCollector.Sync and GraphBuilder.syncMonitors.
import { apiVersionOf } from '../../api/scheme.ts';
import type { KubeObject } from '../../api/types.gen.ts';
import { ApiError } from '../../client/client.ts';
import { discover } from '../../client/discovery.ts';
import type { ApiResource } from '../../client/discovery.ts';
import type { Informer } from '../../client/contract.ts';
import { logError, logInfo } from '../../client/klog.ts';
import type { Resource } from '../../client/resources.ts';
import { SECOND } from '../../sim/env.ts';
import type { Cancel, Micros } from '../../sim/env.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import type { ControllerContext } from '../../client/controller/controller.ts';

const RESYNC: Micros = 30 * SECOND;
/** There are many of them, and they go by themselves. */
const IGNORED: ReadonlySet<string> = new Set(['/events', 'events.k8s.io/events']);

export interface ResourceMonitors {
  /** The resource that serves a kind. Throws when discovery does not know it (yet). */
  resourceOf(kind: { readonly apiVersion: string; readonly kind: string }): Resource;
}

interface Monitor {
  readonly resource: Resource;
  readonly informer: Informer<KubeObject>;
  /** Other controllers use it too. */
  readonly shared: boolean;
  ignore?: Cancel;
}

type OnChange = (object: KubeObject | undefined, old: KubeObject | undefined) => void;

/** Asks every 30 s what is served, and watches all that can be deleted. */
export function monitorResources(
  { env, client, informers }: ControllerContext,
  onChange: OnChange,
  onSynced: () => void,
  onLost: (object: KubeObject) => void,
): ResourceMonitors {
  const monitors = new Map<string, Monitor>();
  let known: readonly ApiResource[] = [];

  async function sync(): Promise<void> {
    const { resources, failed } = await discover(client);
    const served = new Map(resources.filter(isCollectable).map((resource) => [keyOf(resource), resource]));
    if (served.size === 0) return;
    // The kinds of a silent server are unknown, so their monitors and mappings stay.
    const isSilent = (resource: Resource): boolean => failed.includes(apiVersionOf(resource));
    known = [...resources, ...known.filter(isSilent)];
    for (const [key, { resource, informer, shared, ignore }] of monitors) {
      if (served.has(key) || isSilent(resource)) continue;
      monitors.delete(key);
      ignore?.();
      for (const object of informer.list()) onLost(object);
      if (!shared) informers.release(resource);
    }
    proceed(({ resource }) => resource.isCustom === true);
    add([...served].flatMap(([key, resource]) => (monitors.has(key) ? [] : [resource])));
  }

  function add(resources: readonly Resource[]): void {
    const added = resources.map((resource): Monitor => {
      const shared = informers.find(resource);
      const monitor = { resource, informer: shared ?? informers.acquire(resource), shared: shared !== undefined };
      monitors.set(keyOf(resource), monitor);
      return monitor;
    });
    for (const { informer } of added) informer.whenSynced(() => proceed(() => false));
  }

  /**
   * A graph with some of the new kinds missing would take owners for absent. But a custom kind whose conversion fails never syncs, so the
   * collector waits for it only until the next discovery.
   */
  function proceed(mayLack: (monitor: Monitor) => boolean): void {
    const waiting = [...monitors.values()].filter(({ ignore }) => ignore === undefined);
    if (waiting.length === 0 || !waiting.every((monitor) => monitor.informer.synced || mayLack(monitor))) return;
    if (waiting.every(({ informer }) => informer.synced))
      logInfo(env, 'garbagecollector.go:166', 'Garbage collector: all resource monitors have synced');
    logInfo(env, 'garbagecollector.go:169', 'Proceeding to collect garbage');
    for (const monitor of waiting) monitor.ignore = monitor.informer.onChange(onChange);
    if (waiting.some(({ resource }) => resource.isCustom)) onSynced();
  }

  env.spawn(async () => {
    for (;;) {
      try {
        await sync();
      } catch (error) {
        if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
        logError(env, 'garbagecollector.go:785', 'failed to discover preferred resources', error);
      }
      await env.sleep(RESYNC);
    }
  });
  return {
    resourceOf({ apiVersion, kind }) {
      const found = known.find((each) => each.kind === kind && apiVersionOf(each) === apiVersion);
      if (found === undefined) throw new Error(`no matches for kind "${kind}" in version "${apiVersion}"`);
      return found;
    },
  };
}

function isCollectable({ group, plural, preferred, verbs }: ApiResource): boolean {
  const isDeletable = ['delete', 'list', 'watch'].every((verb) => verbs.includes(verb));
  return preferred && isDeletable && !IGNORED.has(`${group}/${plural}`);
}

function keyOf({ group, version, plural }: Resource): string {
  return `${group}/${version}/${plural}`;
}
