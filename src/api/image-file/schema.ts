// The fields of image.yaml as a JSON schema. The editor completes from it, and `docker push` checks routes, dependencies and counters against it.
import { isObject } from '../../lib/json.ts';
import { PLACEHOLDER_FORMS, type PlaceholderKind } from './placeholders.ts';

export const MAX_ENTRIES = 100;
export const MAX_TEMPLATE_LENGTH = 65_536;
export const DEFAULT_TIMEOUT = '5s';

type JsonType = 'object' | 'array' | 'string' | 'integer';

/** A subset of JSON Schema, plus three keywords of our own that the editor ignores. */
export type Schema = {
  readonly description?: string;
  readonly type?: readonly JsonType[];
  readonly pattern?: string;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | false;
  readonly propertyNames?: Schema;
  /** Completes the message "FIELD must be …". */
  readonly expected?: string;
  /** A string is a template, which may have these placeholders. */
  readonly placeholders?: readonly PlaceholderKind[];
  /** At most one of these fields may be present. */
  readonly exclusive?: readonly string[];
};

/** A schema is JSON, so it holds only a pattern's source. */
const REGEXPS = new Map<string, RegExp>();

function patternOf(regexp: RegExp): string {
  REGEXPS.set(regexp.source, regexp);
  return regexp.source;
}

const LOCAL: readonly PlaceholderKind[] = ['hostname', 'env', 'file', 'query'];
const IN_ROUTE: readonly PlaceholderKind[] = [...LOCAL, 'call', 'counter'];
const IN_FAILURE: readonly PlaceholderKind[] = [...LOCAL, 'error'];

export const formsOf = (kinds: readonly PlaceholderKind[]): string =>
  kinds.map((kind) => PLACEHOLDER_FORMS[kind]).join(', ');

const template = (description: string, placeholders: readonly PlaceholderKind[]): Schema => ({
  description: `${description} It can include ${formsOf(placeholders)}.`,
  type: ['string'],
  expected: 'a string',
  placeholders,
});

const fields = (expected: string, properties: Record<string, Schema>): Schema => ({
  type: ['object'],
  expected,
  properties,
  additionalProperties: false,
});

const mapOf = (description: string, propertyNames: Schema, additionalProperties: Schema): Schema => ({
  description,
  type: ['object'],
  expected: 'a map',
  propertyNames,
  additionalProperties,
});

const NAME: Schema = { type: ['string'], pattern: patternOf(/^[\w.-]{1,63}$/), expected: 'a name such as page-views' };
const ROUTE_KEY: Schema = {
  pattern: patternOf(/^((GET|POST|PUT|PATCH|DELETE) )?(\*|\/[^\s?#]*)$/),
  expected: 'a path such as /cart, POST /cart or "*", without a query',
};

const names = (description: string): Schema => ({
  description,
  type: ['string', 'array'],
  expected: 'a name or a list of names',
  items: NAME,
});

const responseFields = (placeholders: readonly PlaceholderKind[]): Record<string, Schema> => ({
  status: {
    description: 'The HTTP status code.',
    type: ['integer'],
    minimum: 200,
    maximum: 599,
    expected: 'a number from 200 to 599',
  },
  html: template('An HTML body, in which inserted values are escaped.', placeholders),
  text: template('A body of plain text, or of the content type in "type".', placeholders),
  type: {
    description: 'The content type, such as application/json.',
    type: ['string'],
    pattern: patternOf(/^[\w.+-]+\/[\w.+-]+(;[ -~]*)?$/),
    expected: 'a content type such as application/json',
  },
});

const FALLIBLE: Record<string, Schema> = {
  timeout: {
    description: `How long to wait, including the DNS lookup. It can be \${env:NAME}. Default: ${DEFAULT_TIMEOUT}.`,
    type: ['string'],
    pattern: patternOf(/^(\d{1,5}(\.\d{1,3})?m?s|\$\{env:.*\})$/),
    placeholders: ['env'],
    expected: 'a duration such as 500ms or 2s',
  },
  failure: {
    ...fields('a map such as {status: 503, text: Try again}', {
      ...responseFields(IN_FAILURE),
      log: template('The line to log.', IN_FAILURE),
    }),
    description: 'The response and the log line when this fails.',
    exclusive: ['html', 'text'],
  },
};

const ROUTE: Schema = {
  ...fields('a string or a map such as {status: 200, html: <h1>Hello</h1>}', {
    ...responseFields(IN_ROUTE),
    redirect: template('Redirects to this path or URL, by default with status 303.', ['hostname', 'env', 'query']),
    call: names('The dependencies to call first. If one fails, so does the request.'),
    increment: names('The counters to increase by one.'),
  }),
  type: ['object', 'string'],
  placeholders: IN_ROUTE,
  exclusive: ['html', 'text', 'redirect'],
};

const DEPENDENCY: Schema = {
  ...fields('a map with url or tcp', {
    url: template('The URL of an HTTP GET request. A status of 400 or more is a failure.', ['env', 'query']),
    tcp: template('The HOST:PORT of a server, such as a database, that must accept a connection.', ['env']),
    ...FALLIBLE,
  }),
  exclusive: ['url', 'tcp'],
};

const COUNTER: Schema = {
  ...fields('"memory", or a map with file or redis', {
    file: template('The file that holds the count. Mount a volume at its directory.', ['hostname', 'env']),
    redis: template("The HOST:PORT of a Redis server. The key is the counter's name.", ['env']),
    ...FALLIBLE,
  }),
  type: ['object', 'string'],
  pattern: patternOf(/^memory$/),
  exclusive: ['file', 'redis'],
};

/** Drill files have these fields too. `readCustomImage` checks their values. */
export const BASIC_FIELDS: Readonly<Record<string, Schema>> = {
  image: { description: 'The name and tag, such as registry.example.com/shop:1.0.' },
  port: { description: 'The port to listen on. Default: 80.' },
  ports: { description: 'The ports to listen on, such as [8080].' },
  startup: { description: 'How long the program takes to start listening, such as 3s.' },
  sigterm: { description: 'What it does on SIGTERM: exit, ignore, or keep serving for a duration such as 10s.' },
  cpu: { description: 'Idle CPU usage, such as 10m.' },
  memory: { description: 'Idle memory usage, such as 32Mi.' },
  request: {
    description: 'The cost of each request.',
    properties: { cpu: { description: 'CPU time, such as 15ms.' }, memory: { description: 'Such as 256Ki.' } },
  },
  threads: { description: 'How many requests it handles in parallel.' },
  responses: { description: 'Fixed text by path. For HTML, a status or placeholders, use routes.' },
  calls: { description: 'The URLs to call by path. For timeouts and failure pages, use dependencies.' },
  login: {
    description: 'Makes the image private, so that Pods need imagePullSecrets.',
    properties: { username: {}, password: {} },
  },
};

export const APPLICATION_FIELDS: Readonly<Record<string, Schema>> = {
  routes: mapOf('Responses by path, such as / or POST /buy. Other paths get "*", or else 404.', ROUTE_KEY, ROUTE),
  dependencies: mapOf('The servers that routes call, by name.', NAME, DEPENDENCY),
  counters: mapOf('Counters by name. Each is "memory", or has a file or a Redis address.', NAME, COUNTER),
};

export const IMAGE_SCHEMA = fields('a map', { ...BASIC_FIELDS, ...APPLICATION_FIELDS });

function typeOf(value: unknown): JsonType | undefined {
  if (Array.isArray(value)) return 'array';
  if (isObject(value)) return 'object';
  if (Number.isInteger(value)) return 'integer';
  return typeof value === 'string' ? 'string' : undefined;
}

/** Whether the value itself fits, whatever its members are. */
export function fits({ type, pattern, minimum = 0, maximum = Infinity }: Schema, value: unknown): boolean {
  if (type?.some((each) => each === typeOf(value)) === false) return false;
  if (typeof value === 'number') return value >= minimum && value <= maximum;
  return typeof value !== 'string' || pattern === undefined || REGEXPS.get(pattern)?.test(value) === true;
}
