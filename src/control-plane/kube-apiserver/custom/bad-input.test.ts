import { describe, expect, it } from 'vitest';
import { createHarness, type Harness, type Parsed } from '../harness.testing.ts';
import { change, CRDS, definition, garden, MERGE, pass, tree, TREES, version } from './garden.testing.ts';

const OPEN = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
const plain = (spec: object) => [version('v1', spec, { selectableFields: [], subresources: { status: {} } })];
const withList = (items: object) => plain({ type: 'object', properties: { list: { type: 'array', items } } });
const times = <T>(length: number, make: (i: number) => T): T[] => Array.from({ length }, (_, i) => make(i));

describe('a request that needs too much work', () => {
  it.each([
    ['characters in the paths', OPEN, [{ ['n'.repeat(100_000)]: times(400, () => 0) }]],
    ['bytes of defaults', { type: 'string', default: 'x'.repeat(100_000) }, times(100, () => null)],
    ['steps to validate', { type: 'string', pattern: '(a{1,30}){1,30}$' }, ['a'.repeat(200_000)]],
    ['steps to validate', { type: 'integer', anyOf: times(300, (i) => ({ minimum: i + 1 })) }, times(300, () => 0)],
  ])('gets the limit of %s', async (limit, items, list) => {
    const h = await garden(withList(items));
    const { status, body } = await h.call('POST', TREES, tree('a', { list }));
    expect([status, body.message]).toEqual([400, expect.stringContaining(limit)]);
  });

  it.each([
    [
      'levels of nesting',
      plain(times(120, () => 0).reduce<object>((a) => ({ type: 'object', properties: { a } }), {})),
    ],
    ['versions of a kind', times(65, (i) => version(`v${i + 1}`))],
    ['characters in a pattern', plain({ type: 'string', pattern: 'a'.repeat(70_000) })],
    ['keys of one list', plain({ type: 'array', items: OPEN, 'x-kubernetes-list-map-keys': times(33, String) })],
  ])('gets the limit of %s for a definition', async (limit, versions) => {
    const h = await createHarness();
    expect((await h.call('POST', CRDS, definition(versions))).body.message).toContain(limit);
  });

  it('gets the first 1,000 of its errors and unknown fields', async () => {
    const h = await garden(withList({ type: 'string' }));
    const { body, headers } = await h.call('POST', TREES, tree('a', { list: times(1_001, () => ({ b: 1 })) }));
    expect([body.details.causes.length, headers['warning']?.split(', ').length]).toEqual([1_000, 1_000]);
  });

  it('cannot nest a value deeper with each patch', async () => {
    const h = await garden(plain(OPEN));
    const deep = times(150, () => 0).reduce<object>((a) => ({ a }), {});
    await h.call('POST', TREES, tree('a', deep));
    const patch = [{ op: 'add', path: `/spec${'/a'.repeat(150)}`, value: deep }];
    const { body } = await h.call('PATCH', `${TREES}/a`, patch, { 'content-type': 'application/json-patch+json' });
    expect(body.message).toContain('200 levels of nesting');
  });
});

describe('a custom resource', () => {
  it('keeps `__proto__` and 64-bit integers through an update of its status', async () => {
    const root = { openAPIV3Schema: OPEN };
    const h = await garden([version('v1', {}, { schema: root, selectableFields: [], subresources: { status: {} } })]);
    const fields = '"__proto__":{"a":1},"spec":{"__proto__":2,"count":9223372036854775807}';
    await h.call(
      'POST',
      TREES,
      `{"apiVersion":"garden.example.org/v1","kind":"Tree","metadata":{"name":"a"},${fields}}`,
    );
    const { text } = await h.call('PATCH', `${TREES}/a/status`, { status: 'ripe' }, MERGE);
    expect(text).toContain(`${fields},"status":"ripe"`);
  });

  it('needs its metadata and its kind after a patch', async () => {
    const h = await garden();
    await h.call('POST', TREES, tree('a', { species: 'pear' }));
    const messageOf = async (patch: object) => (await h.call('PATCH', `${TREES}/a`, patch, MERGE)).body.message;
    expect(await messageOf({ metadata: null })).toBe('name must be provided');
    expect(await messageOf({ kind: 'Bush' })).toContain('kind: Invalid value: "Bush": must be Tree');
  });

  it('stays readable if a new schema cannot decode or default it', async () => {
    const h = await garden(withList(OPEN));
    const list = [{ metadata: 5 }, ...times(100, () => ({}))];
    await h.call('POST', TREES, tree('a', { list }));
    const properties = { text: { type: 'string', default: 'x'.repeat(100_000) } };
    await change(h, withList({ ...OPEN, properties, 'x-kubernetes-embedded-resource': true }));
    expect((await h.watch(`${TREES}?watch=1`)).events).toMatchObject([{ object: { spec: { list } } }]);
  });
});

describe('a definition in a group that is in use', () => {
  async function claim(h: Harness, group: string, plural: string, name: string): Promise<string> {
    const { spec, ...head } = definition([version(name, undefined, { storage: true })], { plural, kind: 'Claim' });
    const metadata = { name: `${plural}.${group}`, annotations: { 'api-approved.kubernetes.io': 'unapproved' } };
    expect((await h.call('POST', CRDS, { ...head, metadata, spec: { ...spec, group } })).status).toBe(201);
    await pass(h);
    return `${CRDS}/${metadata.name}`;
  }

  it('cannot read or delete the objects of a built-in kind', async () => {
    const h = await garden();
    const path = await claim(h, 'apiextensions.k8s.io', 'customresourcedefinitions', 'v2');
    expect((await h.call('GET', CRDS.replace('v1', 'v2'))).status).toBe(404);
    await h.call('DELETE', path);
    await pass(h);
    expect((await h.call('GET', CRDS)).body.items).toMatchObject([{ spec: { group: 'garden.example.org' } }]);
  });

  it.each(['networking.k8s.io', 'authorization.k8s.io'])('adds nothing to %s/v1', async (group) => {
    const h = await createHarness();
    await claim(h, group, 'ingresses', 'v1');
    const { resources } = (await h.call('GET', `/apis/${group}/v1`)).body;
    expect(resources.map(({ kind }: Parsed) => kind)).not.toContain('Claim');
  });

  it('leaves a version to the API server that has registered it', async () => {
    const h = await garden();
    const path = '/apis/apiregistration.k8s.io/v1/apiservices/v1.garden.example.org';
    await h.call('PATCH', path, { spec: { service: { namespace: 'default', name: 'other' } } }, MERGE);
    await pass(h);
    expect((await h.call('GET', TREES)).status).toBe(503);
    await h.call('DELETE', path);
    await pass(h);
    expect([(await h.call('GET', TREES)).status, (await h.call('GET', path)).status]).toEqual([200, 200]);
  });
});
