import { isQuantity, quantityMilliValue, quantityValue } from '../api/quantity.ts';
import { parseDuration } from '../lib/duration.ts';
import { isObject } from '../lib/json.ts';
import { MEMORY_SIZE } from '../sim/hardware.ts';
import type { RequestCost } from '../sim/request-cost.ts';
import { readApplication, type Application } from './application.ts';
import { IMAGE_SCHEMA } from '../api/image-file/schema.ts';
import type { CatalogueEntry } from './releases.ts';
import { formatReference, manifestOf, parseReference } from './image.ts';
import { builtEntry, type BuiltImage } from './built-image.ts';
import { STAND_IN, STAND_IN_ENTRYPOINT } from './stand-in-notice.ts';

/** An image that a user describes in a short YAML file instead of building it. */
export interface CustomImage extends Application {
  /** `registry.example.com/team/shop:1.0`. */
  readonly image: string;
  readonly ports: readonly number[];
  /** Time before the program listens, such as `5s`. */
  readonly startup: string;
  /** `exit`, `ignore`, or the time for which the program still serves after SIGTERM. Default: `exit`. */
  readonly sigterm?: string;
  readonly cpu: string;
  readonly memory: string;
  /** The cost of each request: a duration and a quantity. */
  readonly request?: { readonly cpu?: string; readonly memory?: string };
  /** The program computes for this many requests at once. */
  readonly threads?: number;
  /** Texts by path. */
  readonly responses: Readonly<Record<string, string>>;
  /** Other services that a path asks first: `http://payment:8080/pay`. */
  readonly calls: Readonly<Record<string, readonly string[]>>;
  /** Only clients with this login may pull the image. */
  readonly login?: { readonly username: string; readonly password: string };
  /** A stand-in runs instead of the described server. That of a drill follows the description. */
  readonly standIn?: true | 'drill';
}

/** Media type of a custom image's manifest, whose body is the description. */
export const CUSTOM_TYPE = 'application/vnd.kubarium.image.v1+json';
/** The registry machine stands for every registry of the internet. It answers so if no registry has the name. */
export const UNKNOWN_HOST = 421;

const IMAGE_FIELDS = Object.keys(IMAGE_SCHEMA.properties ?? {});
export const MAX_THREADS = 256;
const DURATION = /^\d+(?:\.\d+)?(?:ms|s|m)$/;
const DEFAULT_MEMORY = '16Mi';
const MIB = 1024 * 1024;
/** Where the container finds its description. */
export const DEFINITION_FILE = '/etc/kubarium/image.json';

/** Completes a description, or says what is wrong with it. */
export function readCustomImage(value: unknown): CustomImage | { readonly problem: string } {
  if (!isObject(value)) return { problem: 'the file must have fields such as image and ports' };
  const unknown = Object.keys(value).find((name) => !IMAGE_FIELDS.includes(name) && name !== 'standIn');
  if (unknown !== undefined) return { problem: `unknown field "${unknown}". Fields: ${IMAGE_FIELDS.join(', ')}` };
  const reference = parseReference(fieldText(value['image'] ?? ''));
  const standIn = value['standIn'] === 'drill' ? 'drill' : value['standIn'] === true;
  if (reference === undefined || (reference.tag === undefined && !standIn))
    return { problem: 'image must be a name such as registry.example.com/shop:1.0' };
  const given = value['ports'] ?? value['port'] ?? 80;
  const ports = (Array.isArray(given) ? given : [given]).map((port) => Number(fieldText(port)));
  if (ports.some((port) => !Number.isInteger(port) || port < 1 || port > 65535))
    return { problem: 'ports must be numbers from 1 to 65535' };
  const [cpu, memory] = [fieldText(value['cpu'] ?? '0'), fieldText(value['memory'] ?? DEFAULT_MEMORY)];
  if (!isQuantity(cpu) || !isQuantity(memory))
    return { problem: 'cpu and memory must be quantities such as 20m and 64Mi' };
  const startup = fieldText(value['startup'] ?? '0s');
  if (!DURATION.test(startup)) return { problem: 'startup must be a duration such as 5s' };
  const sigterm = fieldText(value['sigterm'] ?? 'exit');
  if (sigterm !== 'exit' && sigterm !== 'ignore' && !DURATION.test(sigterm))
    return { problem: 'sigterm must be exit, ignore or a duration such as 10s' };
  const application = readApplication(value);
  if ('problem' in application) return application;
  const { responses = application.routes ? {} : { '/': `${reference.path}\n` }, calls = {}, login } = value;
  if (!isObject(responses) || !isObject(calls))
    return { problem: 'responses and calls must be maps with paths as keys' };
  if (login !== undefined && !isObject(login)) return { problem: 'login must have a username and a password' };
  const costs = readCosts(value['request'], value['threads']);
  if ('problem' in costs) return costs;
  return {
    image: formatReference(reference),
    ...(standIn && { standIn }),
    ports,
    startup,
    ...(sigterm !== 'exit' && { sigterm }),
    cpu,
    memory,
    ...costs,
    responses: Object.fromEntries(Object.entries(responses).map(([path, text]) => [path, fieldText(text)])),
    calls: Object.fromEntries(
      Object.entries(calls).map(([path, urls]) => [path, (Array.isArray(urls) ? urls : [urls]).map(fieldText)]),
    ),
    ...application,
    ...(login === undefined
      ? {}
      : { login: { username: fieldText(login['username'] ?? ''), password: fieldText(login['password'] ?? '') } }),
  };
}

/** Absent fields stay absent, because the image's digest depends on the description. */
function readCosts(
  request: unknown,
  threads: unknown,
): Pick<CustomImage, 'request' | 'threads'> | { readonly problem: string } {
  if (
    threads !== undefined &&
    (typeof threads !== 'number' || !Number.isInteger(threads) || threads < 1 || threads > MAX_THREADS)
  )
    return { problem: `threads must be a whole number from 1 to ${MAX_THREADS}` };
  const pool = threads === undefined ? {} : { threads };
  if (request === undefined) return pool;
  if (!isObject(request)) return { problem: 'request must be a map such as {cpu: 15ms, memory: 256Ki}' };
  const texts = Object.fromEntries(Object.entries(request).map(([name, text]) => [name, fieldText(text)]));
  const { cpu = '0s', memory = '0', ...others } = texts;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) return { problem: `unknown field "request.${unknown}". Fields: cpu, memory` };
  // Minutes are no unit here, because "15m" looks like thousandths of a core.
  if (!/^\d{1,6}(?:\.\d{1,6})?(?:us|ms|s)$/.test(cpu))
    return { problem: 'request.cpu must be the CPU time of one request in us, ms or s, such as 15ms' };
  if (!isQuantity(memory) || quantityValue(memory) < 0 || quantityValue(memory) > MEMORY_SIZE)
    return { problem: "request.memory must be a quantity such as 256Ki, from 0 to a machine's memory" };
  return { request: texts, ...pool };
}

function costOf({ request: { cpu, memory } = {}, threads }: CustomImage): Partial<RequestCost> {
  return {
    ...(cpu !== undefined && { cpu: parseDuration(cpu) }),
    ...(memory !== undefined && { memory: quantityValue(memory) }),
    ...(threads !== undefined && { threads }),
  };
}

const entries = new Map<string, CatalogueEntry>();

/** The image as a registry has it. */
export function customEntry(image: CustomImage | BuiltImage): CatalogueEntry {
  if ('family' in image) return builtEntry(image);
  const text = JSON.stringify(image);
  const known = entries.get(text);
  if (known !== undefined) return known;
  const { host = '', path = '', tag = 'latest', digest } = parseReference(image.image) ?? {};
  const release = { tags: [tag], layers: [3_640_000, 12_000_000], version: tag };
  const family = {
    repository: `${host}/${path}`,
    program: image.standIn === 'drill' ? 'drill-stand-in' : image.standIn ? STAND_IN : 'custom',
    tags: { versions: tag, exact: true, variants: [{ layers: release.layers }] },
    config: {
      ...(image.standIn ? { entrypoint: [STAND_IN_ENTRYPOINT] } : { cmd: ['/app'] }),
      // Pods with runAsNonRoot need a numeric user.
      ...(image.standIn === 'drill' && { user: '65532' }),
      files: { [DEFINITION_FILE]: text },
    },
    usage: {
      cpu: quantityMilliValue(image.cpu),
      memory: Math.ceil(quantityValue(image.memory) / MIB),
      ...(image.memory !== DEFAULT_MEMORY && { exact: true }),
      request: costOf(image),
    },
  };
  // A stand-in answers to the digest that a manifest has pinned.
  const pinned = image.standIn && digest !== undefined ? { digest } : {};
  const entry = { family, release, manifest: { ...manifestOf(family, release), ...pinned } };
  entries.set(text, entry);
  return entry;
}

/** `String` throws for a map with the key `toString`. */
export function fieldText(value: unknown): string {
  if (Array.isArray(value)) return value.map(fieldText).join();
  return isObject(value) ? JSON.stringify(value) : String(value);
}
