// The routes, dependencies and counters of image.yaml. They are stored as written, once they have passed these checks.
import { parseDuration } from '../lib/duration.ts';
import { isObject } from '../lib/json.ts';
import { MILLISECOND, SECOND } from '../lib/time.ts';
import { parseUrl } from '../lib/url.ts';
import {
  APPLICATION_FIELDS,
  fits,
  formsOf,
  MAX_ENTRIES,
  MAX_TEMPLATE_LENGTH,
  type Schema,
} from '../api/image-file/schema.ts';
import { placeholdersIn, type PlaceholderKind } from '../api/image-file/placeholders.ts';

export interface DescribedResponse {
  readonly status?: number;
  readonly type?: string;
  readonly html?: string;
  readonly text?: string;
  readonly redirect?: string;
}

export interface Route extends DescribedResponse {
  readonly call?: string | readonly string[];
  readonly increment?: string | readonly string[];
}

export interface Fallible {
  readonly timeout?: string;
  readonly failure?: DescribedResponse & { readonly log?: string };
}

export interface Dependency extends Fallible {
  readonly url?: string;
  readonly tcp?: string;
}

export interface Counter extends Fallible {
  readonly file?: string;
  readonly redis?: string;
}

export interface Application {
  /** By `/path` or `METHOD /path`. A string is short for `{text: …}`. */
  readonly routes?: Readonly<Record<string, Route | string>>;
  readonly dependencies?: Readonly<Record<string, Dependency>>;
  readonly counters?: Readonly<Record<string, Counter | 'memory'>>;
}

export const pathOfRoute = (key: string): string => key.slice(key.indexOf(' ') + 1);

/** Reads `db:5432`, or a connection string such as `postgres://user:password@db:5432/shop`. */
export function parseAddress(text: string, defaultPort?: number): { host: string; port: number } | undefined {
  const [, host, given] = /^(?:[\w+:]+:\/\/)?(?:[^/]*@)?([\w.-]+)(?::(\d{1,5}))?(?:[/?].*)?$/.exec(text) ?? [];
  const port = given === undefined ? defaultPort : Number(given);
  return host === undefined || port === undefined || port < 1 || port > 65535 ? undefined : { host, port };
}

export const REDIS_PORT = 6379;
const MAX_TIMEOUT_SECONDS = 60;

type Problems = Generator<string, undefined>;

/** Returns the application's fields of a description, or its first mistake. */
export function readApplication(description: Record<string, unknown>): Application | { readonly problem: string } {
  const given = Object.entries(APPLICATION_FIELDS).filter(([field]) => description[field] !== undefined);
  for (const [field, schema] of given) {
    const [problem] = schemaProblems(schema, description[field], field, description);
    if (problem !== undefined) return { problem };
  }
  const application: Application = Object.fromEntries(given.map(([field]) => [field, description[field]]));
  const [problem] = linkProblems(application, description);
  return problem === undefined ? application : { problem };
}

function* schemaProblems(schema: Schema, value: unknown, field: string, root: Record<string, unknown>): Problems {
  if (!fits(schema, value)) yield `${field} must be ${schema.expected}`;
  if (typeof value === 'string' && schema.placeholders !== undefined)
    yield* templateProblems(value, schema.placeholders, field, root);
  if (typeof value !== 'object' || value === null) return;
  const entries = Object.entries(value);
  if (entries.length > MAX_ENTRIES) yield `${field} can have at most ${MAX_ENTRIES} entries`;
  const { properties = {}, additionalProperties, propertyNames = {}, items, exclusive = [] } = schema;
  for (const [name, member] of entries) {
    if (!fits(propertyNames, name)) yield `${field}: "${name}" must be ${propertyNames.expected}`;
    const memberSchema = Object.hasOwn(properties, name) ? properties[name] : (items ?? additionalProperties);
    if (memberSchema) yield* schemaProblems(memberSchema, member, `${field}.${name}`, root);
    else yield `unknown field "${field}.${name}". Fields: ${Object.keys(properties).join(', ')}`;
  }
  const present = exclusive.filter((name) => name in value);
  if (present.length > 1) yield `${field} can't have both ${present[0]} and ${present[1]}`;
}

function* templateProblems(
  template: string,
  allowed: readonly PlaceholderKind[],
  field: string,
  root: Record<string, unknown>,
): Problems {
  if (template.length > MAX_TEMPLATE_LENGTH) yield `${field} can have at most ${MAX_TEMPLATE_LENGTH} characters`;
  for (const { source, kind, name } of placeholdersIn(template)) {
    if (kind === undefined || !allowed.includes(kind))
      yield `${field}: unknown placeholder ${source.slice(0, 60)}. This field can have ${formsOf(allowed)}, and $\${ for a literal \${`;
    if (kind === 'call') yield* nameProblems(name, 'dependencies', field, root);
    if (kind === 'counter') yield* nameProblems(name, 'counters', field, root);
  }
}

function* nameProblems(name: string, section: string, field: string, root: Record<string, unknown>): Problems {
  const defined = isObject(root[section]) ? Object.keys(root[section]) : [];
  if (!defined.includes(name))
    yield `${field}: "${name}" is not defined in ${section}${defined.length === 0 ? '' : ` (${defined.join(', ')})`}`;
}

/** An address with placeholders can only be checked when a request needs it. */
const isFixed = (template: string | undefined): template is string =>
  template !== undefined && placeholdersIn(template).length === 0;

export function isTimeout(text: string): boolean {
  const duration = /^\d+(\.\d+)?m?s$/.test(text) ? parseDuration(text) : 0;
  return duration >= MILLISECOND && duration <= MAX_TIMEOUT_SECONDS * SECOND;
}

function* timeoutProblems(timeout: string | undefined, field: string): Problems {
  if (isFixed(timeout) && !isTimeout(timeout))
    yield `${field}.timeout must be a duration from 1ms to ${MAX_TIMEOUT_SECONDS}s`;
}

/** The mistakes that a schema can't express. */
function* linkProblems(application: Application, root: Record<string, unknown>): Problems {
  for (const [key, route] of Object.entries(application.routes ?? {})) {
    for (const other of ['responses', 'calls'])
      if (isObject(root[other]) && Object.hasOwn(root[other], pathOfRoute(key)))
        yield `routes.${key}: this path is also in ${other}`;
    const { call = [], increment = [] } = typeof route === 'string' ? {} : route;
    for (const name of [call].flat()) yield* nameProblems(name, 'dependencies', `routes.${key}.call`, root);
    for (const name of [increment].flat()) yield* nameProblems(name, 'counters', `routes.${key}.increment`, root);
  }
  for (const [name, { url, tcp, timeout }] of Object.entries(application.dependencies ?? {})) {
    yield* timeoutProblems(timeout, `dependencies.${name}`);
    if (url === undefined && tcp === undefined) yield `dependencies.${name} must have url or tcp`;
    if (isFixed(url) && parseUrl(url) === undefined)
      yield `dependencies.${name}.url must be a URL such as http://api:8080/`;
    if (isFixed(tcp) && parseAddress(tcp) === undefined)
      yield `dependencies.${name}.tcp must be a host and a port such as db:5432`;
  }
  for (const [name, counter] of Object.entries(application.counters ?? {})) {
    if (counter === 'memory') continue;
    const { file, redis, timeout } = counter;
    yield* timeoutProblems(timeout, `counters.${name}`);
    if (file === undefined && redis === undefined) yield `counters.${name} must be "memory", or have file or redis`;
    if (isFixed(file) && !file.startsWith('/')) yield `counters.${name}.file must be an absolute path`;
    if (isFixed(redis) && parseAddress(redis, REDIS_PORT) === undefined)
      yield `counters.${name}.redis must be an address such as redis:6379`;
  }
}
