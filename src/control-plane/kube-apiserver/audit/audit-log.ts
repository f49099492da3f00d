// Writes an event for each stage of a request. Models apiserver/pkg/audit and its log backend.
import { quote } from '../../../api/status.ts';
import { isDirectory, readError } from '../../../client/file-errors.ts';
import { isObject } from '../../../lib/json.ts';
import { parseJson, stringifyJson } from '../../../lib/json-int64.ts';
import { formatMicroTime } from '../../../lib/time.ts';
import type { Disk, Env, Micros } from '../../../sim/env.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import type { AuditLog, AuditRecord, RequestContext } from '../context.ts';
import type { Options } from '../options.ts';
import { parseYaml } from '../yaml.ts';
import { problemOf, ruleFor, type Policy, type Rule, type Stage } from './policy.ts';

const MEBIBYTE = 1024 * 1024;

/** Returns a text if a file is wrong. Requests are logged only if there is both a policy and a path. */
export function openAuditLog(env: Env, options: Options['audit']): AuditLog | string | undefined {
  const { policyFile, path, maxSize, maxBackup } = options;
  const policy = policyFile === '' ? undefined : readPolicy(env.disk, policyFile);
  if (typeof policy === 'string') return `loading audit policy file: ${policy}`;
  const problem = path === '' || path === '-' ? undefined : ensureLogFile(env.disk, path);
  if (problem !== undefined) return `ensureLogFile: ${problem}`;
  if (policy === undefined || path === '') return undefined;
  const write = (line: string): void => {
    if (path === '-') return env.print(line);
    if ((env.disk.read(path)?.length ?? 0) + line.length > maxSize * MEBIBYTE) rotate(env, path, maxBackup);
    env.disk.append(path, line);
  };
  return { record: (exchange) => new Observation(env, policy, exchange, write) };
}

function readPolicy(disk: Disk, path: string): Policy | string {
  const text = disk.read(path);
  if (text === undefined) return `failed to read file path ${quote(path)}: ${readError(disk, path)}`;
  // A hostPath volume of the type FileOrCreate leaves an empty file at a mistyped path.
  if (text === '')
    return `unknown group version field audit.k8s.io/__internal, Kind=Policy in policy: from file ${path}`;
  const { value, problem } = parseYaml(text);
  const policy = isObject(value) ? (value as Policy & Record<string, unknown>) : {};
  const wrong = problem ?? problemOf(policy);
  return wrong === undefined ? policy : `failed decoding: ${wrong}: from file ${path}`;
}

/** Creates the log, or returns Go's error. */
function ensureLogFile(disk: Disk, path: string): string | undefined {
  if (isDirectory(disk, path)) return `open ${path}: is a directory`;
  if (disk.append(path, '')) return undefined;
  const directory = path.slice(0, path.lastIndexOf('/'));
  return `${isDirectory(disk, directory) ? `open ${path}` : `mkdir ${directory}`}: read-only file system`;
}

/** `audit.log` becomes `audit-2026-11-22T13-21-48.123.log`. Models lumberjack. */
function rotate({ disk, now }: Env, path: string, maxBackup: number): void {
  const dot = path.lastIndexOf('.');
  const [name, suffix] = [path.slice(0, dot), path.slice(dot)];
  disk.rename(path, `${name}-${formatMicroTime(now()).slice(0, -4).replaceAll(':', '-')}${suffix}`);
  const backups = disk.list(`${name}-`);
  if (maxBackup > 0) for (const old of backups.slice(0, -maxBackup)) disk.remove(old);
}

class Observation implements AuditRecord {
  readonly exchange: Exchange;
  readonly #env: Env;
  readonly #policy: Policy;
  readonly #write: (line: string) => void;
  readonly #annotations: Record<string, string> = {};
  readonly #received: Micros;
  #rule: Rule | undefined;
  #facts: object = {};

  constructor(env: Env, policy: Policy, exchange: Exchange, write: (line: string) => void) {
    this.#env = env;
    this.#policy = policy;
    this.#write = write;
    this.#received = env.now();
    let status = 0;
    const end = (): void => {
      if (status !== 0) this.#log('ResponseComplete', status);
      status = 0;
    };
    this.exchange = {
      ...exchange,
      respond: (code, body, headers) => {
        this.#log('ResponseComplete', code, body);
        exchange.respond(code, body, headers);
      },
      start: (code, headers) => {
        status = code;
        this.#log('ResponseStarted', code);
        const stream = exchange.start(code, headers);
        return {
          ...stream,
          end: () => {
            end();
            stream.end();
          },
        };
      },
      on: (handlers) =>
        exchange.on({
          ...handlers,
          closed: () => {
            end();
            handlers.closed?.();
          },
        }),
    };
  }

  begin({ release, info, user, userAgent, exchange: { request, peer } }: RequestContext, auditID: string): void {
    this.#rule = ruleFor(this.#policy, user, info, release);
    const { group, version, resource, subresource, namespace, name } = info;
    const given = (facts: Readonly<Record<string, string>>): object =>
      Object.fromEntries(Object.entries(facts).filter(([, fact]) => fact !== ''));
    this.#facts = {
      auditID,
      requestURI: request.path,
      verb: info.verb,
      user: {
        username: user.name,
        ...(user.uid === undefined ? {} : { uid: user.uid }),
        groups: user.groups,
        ...(user.extra === undefined ? {} : { extra: user.extra }),
      },
      sourceIPs: [peer.slice(0, peer.lastIndexOf(':'))],
      ...given({ userAgent }),
      ...(info.isResourceRequest
        ? { objectRef: given({ resource, namespace, name, apiGroup: group, apiVersion: version, subresource }) }
        : {}),
    };
    this.#log('RequestReceived');
  }

  annotate(key: string, value: string): void {
    this.#annotations[key] = value;
  }

  #log(stage: Stage, code?: number, body = ''): void {
    const rule = this.#rule;
    if (rule === undefined || rule.level === 'None' || rule.omitStages?.includes(stage) === true) return;
    const { auditID, ...facts } = this.#facts as { auditID: string };
    const { level } = rule;
    const { request } = this.exchange;
    const answer = code === undefined ? undefined : objectIn(body);
    const logged = rule.omitManagedFields === true ? withoutManagedFields : <T>(object: T): T => object;
    const isFailure = isObject(answer) && answer['kind'] === 'Status';
    const { status, message, reason } = (isFailure ? answer : {}) as Readonly<Record<string, string>>;
    const event = {
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      level,
      auditID,
      stage,
      ...facts,
      ...(code === undefined ? {} : { responseStatus: { metadata: {}, status, message, reason, code } }),
      ...(level === 'Metadata' || code === undefined ? {} : { requestObject: logged(objectIn(request.body)) }),
      ...(level === 'RequestResponse' ? { responseObject: logged(answer) } : {}),
      requestReceivedTimestamp: formatMicroTime(this.#received),
      stageTimestamp: formatMicroTime(this.#env.now()),
      ...(Object.keys(this.#annotations).length === 0 ? {} : { annotations: this.#annotations }),
    };
    this.#write(`${stringifyJson(event)}\n`);
  }
}

/** Works for an object, and for each object of a list. */
function withoutManagedFields(object: unknown): unknown {
  if (!isObject(object)) return object;
  const { metadata, items } = object;
  return {
    ...object,
    ...(isObject(metadata) ? { metadata: { ...metadata, managedFields: undefined } } : {}),
    ...(Array.isArray(items) ? { items: items.map(withoutManagedFields) } : {}),
  };
}

/** Undefined: the text contains no object. */
function objectIn(text: string): unknown {
  if (!text.startsWith('{')) return undefined;
  try {
    return parseJson(text);
  } catch {
    return undefined;
  }
}
