import { expect, it } from 'vitest';
import { customEntry, readCustomImage } from './custom-image.ts';

function costOf(fields: object): unknown {
  const image = readCustomImage({ image: 'example.com/shop:1', ...fields });
  if ('problem' in image) return image.problem;
  // The laptop and the registry both read the description.
  expect(readCustomImage(image)).toEqual(image);
  return customEntry(image).family.usage?.request;
}

it.each([
  [{}, {}],
  [
    { request: { cpu: '1.5ms', memory: '2Ki' }, threads: 2 },
    { cpu: 1_500, memory: 2_048, threads: 2 },
  ],
  [{ request: { memory: 0 } }, { memory: 0 }],
])('reads the costs %j', (fields, cost) => expect(costOf(fields)).toEqual(cost));

it.each([
  [{ request: '15ms' }, 'request must be a map'],
  [{ request: { cpu: '15m' } }, 'request.cpu must be'],
  [{ request: { cpu: '99999999999999s' } }, 'request.cpu must be'],
  [{ request: { memory: '-1Ki' } }, 'request.memory must be'],
  [{ request: { memory: '1Ei' } }, 'request.memory must be'],
  [{ request: { time: '1s' } }, 'unknown field "request.time"'],
  [{ threads: 0 }, 'threads must be'],
  [{ threads: 1.5 }, 'threads must be'],
  [{ threads: 257 }, 'threads must be'],
])('refuses the costs %j', (fields, problem) => expect(costOf(fields)).toContain(problem));

const read = (fields: object) => readCustomImage({ image: 'example.com/shop:1', ...fields });
const route = (value: unknown) => ({ routes: { '/': value } });
const database = (fields: object) => ({ dependencies: { db: { tcp: 'db:5432', ...fields } } });

it.each<readonly [object, string]>([
  [{ routes: ['/'] }, 'routes must be a map'],
  [{ routes: { cart: 'x' } }, 'routes: "cart" must be a path'],
  [{ routes: { '/a?b=1': 'x' } }, 'without a query'],
  [{ routes: Object.fromEntries([...Array(101).keys()].map((n) => [`/${n}`, ''])) }, 'routes can have at most 100'],
  [{ routes: { 'GET /': 'x' }, responses: { '/': 'y' } }, 'routes.GET /: this path is also in responses'],
  [route(null), 'routes./ must be a string or a map'],
  [route({ body: 'x' }), 'unknown field "routes./.body". Fields: status, html, text, type, redirect, call, increment'],
  [route({ constructor: 'x' }), 'unknown field "routes./.constructor"'],
  [route({ status: 600 }), 'routes./.status must be a number from 200 to 599'],
  [route({ status: 'ok' }), 'routes./.status must be'],
  [route({ type: 'text/html\nx: y' }), 'routes./.type must be a content type'],
  [route({ html: 'a', text: 'b' }), "routes./ can't have both html and text"],
  [route({ html: 'x'.repeat(65_537) }), 'routes./.html can have at most 65536 characters'],
  [route('${HOSTNAME}'), 'routes./: unknown placeholder ${HOSTNAME}. This field can have ${hostname}, ${env:NAME}'],
  [route({ html: '${env:A' }), 'routes./.html: unknown placeholder ${env:A.'],
  [route('${env:A:-${env:B}}'), 'unknown placeholder'],
  [route('${file:motd}'), 'unknown placeholder'],
  [route('${error}'), 'unknown placeholder ${error}'],
  [{ ...route('${call:api}'), ...database({}) }, 'routes./: "api" is not defined in dependencies (db)'],
  [route('${counter:toString}'), 'routes./: "toString" is not defined in counters'],
  [route({ call: ['api'] }), 'routes./.call: "api" is not defined in dependencies'],
  [route({ increment: 'hits' }), 'routes./.increment: "hits" is not defined in counters'],
  [{ dependencies: { db: {} } }, 'dependencies.db must have url or tcp'],
  [{ dependencies: { api: { url: 'ftp://api' } } }, 'dependencies.api.url must be a URL'],
  [database({ tcp: 'db' }), 'dependencies.db.tcp must be a host and a port'],
  [database({ failure: { log: '${call:db}' } }), 'dependencies.db.failure.log: unknown placeholder'],
  ...[2, '0s', '0.0s', '61s', '60.5s', '1m'].map(
    (timeout) => [database({ timeout }), 'db.timeout must be a duration'] as const,
  ),
  [{ counters: { hits: 'redis' } }, 'counters.hits must be "memory", or'],
  [{ counters: { hits: {} } }, 'counters.hits must be "memory", or'],
  [{ counters: { hits: { file: 'count' } } }, 'counters.hits.file must be an absolute path'],
  [{ counters: { hits: { redis: 'redis:70000' } } }, 'counters.hits.redis must be an address'],
])('names the field of mistake %#', (fields, problem) =>
  expect(read(fields)).toEqual({ problem: expect.stringContaining(problem) }),
);

it.each(['1ms', '15000ms', '0.5s', '1.50s', '2.0s', '10s', '60s'])('accepts a timeout of %s', (timeout) =>
  expect(read(database({ timeout }))).toMatchObject(database({ timeout })),
);

it('gives an image with routes no default page, also when it is read again', () => {
  const image = read({ routes: { '/a': 'x' } });
  expect(image).toHaveProperty('responses', {});
  expect(readCustomImage(image)).toEqual(image);
});
