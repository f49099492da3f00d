// Moves log lines from files to their receivers.
import { regexpOf } from '../../../lib/regexp.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { ApiError } from '../../../client/client.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import { Pods } from '../../../client/resources.ts';
import { toCivil } from '../../../lib/time.ts';
import { SECOND, type Micros } from '../../../sim/env.ts';
import { RpcFailure } from '../../../sim/net/http.ts';
import type { Task } from '../../../unix/task.ts';
import { ask } from '../../common/client.ts';
import { componentEnv } from '../../common/server.ts';
import type { Line, Tail } from './tail.ts';

export interface Source {
  readonly tail: Tail;
  /** The path of the file replaces `*`. */
  readonly tag: string;
}

/** The container that wrote a file, according to the file's name. `object`: the pod if the API knows it. */
export interface Origin {
  readonly pod: string;
  readonly namespace: string;
  readonly container: string;
  readonly id: string;
  readonly object: Pod | undefined;
}

export interface Entry extends Line {
  readonly tag: string;
  readonly origin: Origin | undefined;
}

export interface Sink {
  /** `kubernetes.**` */
  readonly pattern: string;
  /** Returns the reason if the receiver did not take the entries. */
  send(entries: readonly Entry[]): Promise<string | undefined>;
}

export interface Pipeline {
  readonly sources: readonly Source[];
  readonly sinks: readonly Sink[];
  /** Adds labels and the node from the API. */
  readonly asksApi: boolean;
  readonly interval: Micros;
  /** The agent's log line for a lost receiver. */
  readonly failed: (reason: string) => string;
}

/** Entries that wait for a lost receiver. The oldest ones go first. */
const MOST_WAITING = 2_000;
const RETRY_AFTER = 10 * SECOND;
/** Files whose pods the agent remembers. */
const MOST_KNOWN = 500;
const FILE = /\/([^/_]+)_([^/_]+)_([^/]+)-([0-9a-f]{64})\.log$/;

export async function ship(task: Task, pipeline: Pipeline): Promise<void> {
  const { sources, sinks, interval, failed } = pipeline;
  const origins = createOrigins(task, pipeline.asksApi);
  const waiting = new Map<Sink, readonly Entry[]>();
  const pauses = new Map<Sink, Micros>();
  for (;;) {
    const fresh: Entry[] = [];
    for (const { tail, tag } of sources)
      for (const line of tail.lines())
        fresh.push({
          ...line,
          tag: tag.replace('*', line.path.slice(1).replaceAll('/', '.')),
          origin: await origins(line.path),
        });
    for (const sink of sinks) {
      // As in Fluentd, the first receiver that matches takes an entry.
      const own = fresh.filter(({ tag }) => sinks.find(({ pattern }) => matchesTag(pattern, tag)) === sink);
      const all = [...(waiting.get(sink) ?? []), ...own].slice(-MOST_WAITING);
      waiting.set(sink, all);
      if (all.length === 0 || task.env.uptime() < (pauses.get(sink) ?? 0)) continue;
      const problem = await sink.send(all);
      if (problem === undefined) waiting.delete(sink);
      else {
        pauses.set(sink, task.env.uptime() + RETRY_AFTER);
        await task.print(failed(problem));
      }
    }
    await task.env.sleep(interval);
  }
}

/** `*` stands for one part between dots, and `**` for any number of them. */
function matchesTag(patterns: string, tag: string): boolean {
  return patterns.split(/\s+/).some((pattern) => {
    const parts = pattern
      .split('.')
      .map((part) => (part === '**' ? '.*' : part.replace(/[+?^$(){}|[\]\\]/g, '\\$&').replaceAll('*', '[^.]*')));
    return regexpOf(`^${parts.join('\\.').replaceAll('\\..*', '(?:\\..*)?')}$`)?.test(tag) === true;
  });
}

function createOrigins(task: Task, asksApi: boolean): (path: string) => Promise<Origin | undefined> {
  const known = new Map<string, Origin | undefined>();
  const client = asksApi ? inClusterClient(componentEnv(task), { userAgent: 'log-agent' }) : undefined;
  return async (path) => {
    if (known.has(path)) return known.get(path);
    const [, pod, namespace = '', container = '', id = ''] = FILE.exec(path) ?? [];
    let object: Pod | undefined;
    if (client !== undefined && pod !== undefined)
      try {
        object = await client.get(Pods, pod, namespace);
      } catch (error) {
        // Without the permission, only the file's name tells something.
        if (!(error instanceof ApiError) && !(error instanceof RpcFailure)) throw error;
      }
    const origin = pod === undefined ? undefined : { pod, namespace, container, id, object };
    if (known.size >= MOST_KNOWN) known.clear();
    known.set(path, origin);
    return origin;
  };
}

/** `2026.01.31` */
export function dayOf(time: Micros): string {
  const { year, month, day } = toCivil(time);
  return [year, String(month).padStart(2, '0'), String(day).padStart(2, '0')].join('.');
}

/** Writes to Elasticsearch. `address`: `host:port`. */
export function elasticsearch(
  task: Task,
  address: string,
  indexOf: (entry: Entry) => string,
  documentOf: (entry: Entry) => object,
): Sink['send'] {
  return async (entries) => {
    const [host = '', port = '9200'] = address.replace(/^https?:\/\//, '').split(':');
    const body = entries
      .map(
        (entry) => `${JSON.stringify({ create: { _index: indexOf(entry) } })}\n${JSON.stringify(documentOf(entry))}\n`,
      )
      .join('');
    const headers = { host, 'content-type': 'application/x-ndjson' };
    const answer = await ask(task, host, port, { method: 'POST', path: '/_bulk', headers, body }, 10 * SECOND);
    if ('failure' in answer) return `${answer.text} (${host}:${port})`;
    return answer.status < 300 ? undefined : `${host}:${port} answered ${answer.status}`;
  };
}

/** The part `kubernetes` of documents, as Fluentd and Fluent Bit write it. */
export function kubernetesOf({ origin }: Entry): object {
  if (origin === undefined) return {};
  const { pod, namespace, container, id, object } = origin;
  const more =
    object === undefined
      ? {}
      : {
          pod_id: object.metadata.uid,
          pod_ip: object.status?.podIP,
          host: object.spec.nodeName,
          labels: object.metadata.labels ?? {},
          container_image: object.spec.containers.find(({ name }) => name === container)?.image,
        };
  return {
    kubernetes: { container_name: container, namespace_name: namespace, pod_name: pod, docker_id: id, ...more },
  };
}
