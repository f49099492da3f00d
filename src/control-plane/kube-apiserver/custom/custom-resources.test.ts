import { describe, expect, it } from 'vitest';
import { createHarness, type Parsed } from '../harness.testing.ts';
import { EtcdFailure } from '../storage/etcd-client.ts';
import { APPLY, change, CRDS, definition, garden, MERGE, pass, SPEC, tree, TREES, version } from './garden.testing.ts';

describe('a custom kind', () => {
  it('is served only by servers whose etcd has its definition', async () => {
    const h = await garden();
    const { body } = await h.call('GET', '/apis/garden.example.org/v1');
    expect(body.resources.map(({ name }: Parsed) => name)).toEqual(['trees', 'trees/status', 'trees/scale']);
    expect((await h.call('GET', '/apis/apiregistration.k8s.io/v1/apiservices/v1.garden.example.org')).status).toBe(200);
    const sibling = await createHarness({ clock: h.clock, etcd: h.etcd });
    expect((await sibling.call('GET', TREES)).body.kind).toBe('TreeList');
    expect((await (await createHarness()).call('GET', TREES)).status).toBe(404);
  });

  it('has the rules of its own cluster, if another cluster in the thread has a kind of the same name', async () => {
    const other = { type: 'object', properties: { species: { type: 'string', default: 'palm' } } };
    const [h, south] = [await garden(), await garden([version('v1', other)])];
    expect((await south.call('POST', TREES, tree('a', {}))).body.spec).toEqual({ species: 'palm' });
    expect((await h.call('POST', TREES, tree('a', {}))).status).toBe(422);
    await south.call('DELETE', `${CRDS}/trees.garden.example.org`);
    await pass(south);
    expect([(await south.call('GET', TREES)).status, (await h.call('GET', TREES)).status]).toEqual([404, 200]);
  });

  it('has one count of objects in the metrics, whatever its versions are', async () => {
    const h = await garden([version('v1'), version('v2')]);
    expect((await h.call('GET', '/metrics')).text.match(/^apiserver_resource_objects.*"trees"/gm)).toHaveLength(1);
  });

  it('filters watches and deletions by its selectable fields', async () => {
    const h = await garden();
    const watch = await h.watch(`${TREES}?watch=1&fieldSelector=spec.species=pear`);
    for (const name of ['a', 'b']) await h.call('POST', TREES, tree(name, { species: 'pear' }));
    await h.call('PATCH', `${TREES}/a`, { spec: { species: 'apple' } }, MERGE);
    await h.call('DELETE', `${TREES}?fieldSelector=spec.species=apple`);
    await pass(h);
    const events = watch.events.map(({ type, object }) => `${type} ${object.metadata.name}`);
    expect(events).toEqual(['ADDED a', 'ADDED b', 'DELETED a']);
    expect((await h.call('GET', TREES)).body.items).toMatchObject([{ metadata: { name: 'b' } }]);
  });

  it('checks the inside of atomic values in an apply, and keeps the fields of others below a null', async () => {
    const rings = { type: 'array', items: { type: 'object', properties: { year: { type: 'integer' } } } };
    const h = await garden([version('v1', { ...SPEC, properties: { ...SPEC.properties, rings } })]);
    const apply = (manager: string, spec: object | null) =>
      h.call('PATCH', `${TREES}/a?fieldManager=${manager}`, { ...tree('a', {}), spec }, APPLY);
    expect((await apply('one', { rings: [{ yaer: 1 }] })).body.message).toContain(
      '.spec.rings[0].yaer: field not declared in schema',
    );
    await apply('one', { species: 'pear' });
    expect((await apply('two', null)).body.spec).toEqual({ species: 'pear', height: 150 });
  });

  it('prunes, defaults and validates', async () => {
    const h = await garden();
    const made = await h.call('POST', TREES, {
      ...tree('a', { species: 'pear', hue: 1, notes: { x: 1 } }),
      status: { branches: 1 },
    });
    expect(made.body.spec).toEqual({ species: 'pear', height: 150, notes: { x: 1 } });
    expect(made.body.status).toBeUndefined();
    expect(made.headers['warning']).toContain('unknown field \\"spec.hue\\"');
    const bad = await h.call(
      'POST',
      TREES,
      tree('b', { species: 'oak', height: 3, birds: [{ name: 'x' }, { name: 'x' }] }),
    );
    expect(bad.body.details.causes.map(({ field, message }: Parsed) => `${field}: ${message}`)).toEqual([
      'spec.height: Invalid value: 3: spec.height in body should be greater than or equal to 10',
      'spec.species: Unsupported value: "oak": supported values: "apple", "pear"',
      'spec.birds[1]: Duplicate value: {"name":"x"}',
    ]);
  });

  it('keeps spec and status apart, scales, prints and selects', async () => {
    const h = await garden();
    await h.call('POST', TREES, tree('a', { species: 'pear', branches: 2 }));
    await h.call('POST', TREES, tree('b', { species: 'apple' }));
    const status = await h.call(
      'PATCH',
      `${TREES}/a/status`,
      { spec: { branches: 9 }, status: { branches: 2 } },
      MERGE,
    );
    expect(status.body).toMatchObject({ metadata: { generation: 1 }, spec: { branches: 2 }, status: { branches: 2 } });
    const scale = await h.call('PATCH', `${TREES}/a/scale`, { spec: { replicas: 5 } }, MERGE);
    expect(scale.body).toMatchObject({ kind: 'Scale', spec: { replicas: 5 }, status: { replicas: 2 } });
    const same = await h.call('PATCH', `${TREES}/a`, { spec: { species: 'pear' } }, MERGE);
    expect(same.body.metadata).toMatchObject({ generation: 2, resourceVersion: scale.body.metadata.resourceVersion });
    const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io';
    const table = await h.call('GET', `${TREES}?fieldSelector=spec.species=apple`, undefined, { accept });
    expect(table.body.rows.map(({ cells }: Parsed) => cells)).toEqual([['b', 'apple']]);
    const strategic = { 'content-type': 'application/strategic-merge-patch+json' };
    expect((await h.call('PATCH', `${TREES}/a`, {}, strategic)).status).toBe(415);
  });

  it('lets managers share a list with keys and unknown fields', async () => {
    const h = await garden();
    const apply = (manager: string, spec: object) =>
      h.call('PATCH', `${TREES}/a?fieldManager=${manager}`, tree('a', spec), APPLY);
    await apply('one', { species: 'pear', birds: [{ name: 'owl' }], notes: { a: { b: 1 } } });
    const both = await apply('two', { birds: [{ name: 'tit', eggs: 2 }], notes: { a: { c: 2 } } });
    expect(both.body.spec).toMatchObject({ birds: [{ name: 'owl' }, { name: 'tit' }], notes: { a: { b: 1, c: 2 } } });
    expect((await apply('two', { notes: { a: { b: 5 } } })).body.message).toContain(
      'conflict with "one": .spec.notes.a.b',
    );
    expect((await apply('one', { species: 'pear' })).body.spec).toEqual({
      species: 'pear',
      height: 150,
      birds: [{ name: 'tit', eggs: 2 }],
      notes: { a: { c: 2 } },
    });
  });

  it('follows a changed schema: defaults on reading, ratcheting, and an end of its watches', async () => {
    const h = await garden();
    await h.call('POST', TREES, tree('a', { species: 'pear', height: 20 }));
    const watch = await h.watch(`${TREES}?watch=1`);
    const properties = {
      ...SPEC.properties,
      height: { type: 'integer', minimum: 100 },
      soil: { type: 'string', default: 'loam' },
    };
    await change(h, [version('v1', { ...SPEC, properties }), version('v2', SPEC, { deprecated: true })]);
    expect(watch.ended).toBe(true);
    expect((await h.call('GET', `${TREES}/a`)).body.spec.soil).toBe('loam');
    expect((await h.call('PATCH', `${TREES}/a`, { spec: { branches: 1 } }, MERGE)).status).toBe(200);
    expect((await h.call('PATCH', `${TREES}/a`, { spec: { height: 21 } }, MERGE)).status).toBe(422);
    const other = await h.call('GET', `${TREES.replace('v1', 'v2')}/a`);
    expect(other.body).toMatchObject({ apiVersion: 'garden.example.org/v2', spec: { branches: 1 } });
    expect(other.body.spec.soil).toBeUndefined();
    expect(other.headers['warning']).toContain('garden.example.org/v2 Tree is deprecated');
  });

  it('goes away with its definition, after the finalizers of its objects', async () => {
    const h = await garden();
    await h.call('POST', TREES, tree('a', { species: 'pear' }));
    await h.call('POST', TREES, tree('b', { species: 'pear' }, { finalizers: ['example.org/roots'] }));
    await h.call('DELETE', `${CRDS}/trees.garden.example.org`);
    await pass(h);
    expect((await h.call('GET', TREES)).body.items.map(({ metadata }: Parsed) => metadata.name)).toEqual(['b']);
    expect((await h.call('POST', TREES, tree('c', { species: 'pear' }))).status).toBe(403);
    await h.call('PATCH', `${TREES}/b`, { metadata: { finalizers: null } }, MERGE);
    await pass(h, 6);
    expect((await h.call('GET', CRDS)).body.items).toEqual([]);
    expect((await h.call('GET', TREES)).status).toBe(404);
    expect((await h.call('GET', '/apis/apiregistration.k8s.io/v1/apiservices/v1.garden.example.org')).status).toBe(404);
  });
});

describe('a server that has not yet listed the objects of a new kind', () => {
  it('stays ready, and refuses a watch that would miss them', async () => {
    const h = await garden();
    await h.call('POST', TREES, tree('a', { species: 'pear' }));
    let isSlow = true;
    const range: typeof h.etcd.range = (request) =>
      isSlow && request.key.startsWith('/registry/garden')
        ? Promise.reject(new EtcdFailure('Unavailable', 'no leader'))
        : h.etcd.range(request);
    const late = await createHarness({ clock: h.clock, etcd: { ...h.etcd, range } });
    await pass(late);
    expect.soft((await late.call('GET', '/readyz/informer-sync')).status).toBe(200);
    const early = await late.watch(`${TREES}?watch=1`);
    await pass(late, 4);
    isSlow = false;
    await pass(late, 2);
    expect(early.ended).toBe(true);
    expect((await late.watch(`${TREES}?watch=1`)).events).toHaveLength(1);
  });
});

describe('server-side apply on the scale subresource', () => {
  const labels = { app: 'a' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'a', image: 'nginx' }] } };
  const deployment = { metadata: { name: 'a' }, spec: { replicas: 2, selector: { matchLabels: labels }, template } };

  it.each([
    [TREES, tree('a', { species: 'pear', branches: 2 }), 'branches'],
    ['/apis/apps/v1/namespaces/default/deployments', deployment, 'replicas'],
  ])('owns the replicas in %s', async (path, object, field) => {
    const h = await garden();
    const apply = (query: string, spec: object, name = 'a') => {
      const scale = { apiVersion: 'autoscaling/v1', kind: 'Scale', metadata: { name }, spec };
      return h.call('PATCH', `${path}/a/scale?fieldManager=${query}`, scale, APPLY);
    };
    expect((await apply('one', { replicas: 3 })).status).toBe(404);
    await h.call('POST', `${path}?fieldManager=maker`, object);
    expect((await apply('one', { replicas: 3 })).body.message).toMatch(new RegExp(`with "maker".*spec.${field}$`));
    expect((await apply('one&force=true', { replicas: 0 })).body).toMatchObject({ kind: 'Scale' });
    const { body } = await h.call('GET', `${path}/a`);
    expect(body.spec[field]).toBe(0);
    expect(
      body.metadata.managedFields.filter(({ fieldsV1 }: Parsed) => fieldsV1['f:spec'][`f:${field}`]),
    ).toMatchObject([{ manager: 'one', operation: 'Apply', subresource: 'scale' }]);
    expect((await apply('one', { replicas: 4 })).body.spec).toEqual({ replicas: 4 });
    expect((await apply('two', {})).body.spec).toEqual({ replicas: 4 });
    expect((await apply('one', {})).body.spec).toEqual({});
    expect((await apply('one', { replica: 1 })).status).toBe(400);
    expect((await apply('one', { replicas: 'x' })).status).toBe(400);
    expect((await apply('one', {}, 'b')).status).toBe(400);
  });
});

describe('a definition', () => {
  it('is not established while its names are in use', async () => {
    const h = await garden();
    await h.call('POST', CRDS, definition(undefined, { plural: 'woods', kind: 'Tree' }));
    await pass(h);
    const reasons = async () =>
      (await h.call('GET', `${CRDS}/woods.garden.example.org`)).body.status.conditions.map(
        ({ reason }: Parsed) => reason,
      );
    expect(await reasons()).toEqual(['ListKindConflict', 'NotAccepted']);
    await h.call('DELETE', `${CRDS}/trees.garden.example.org`);
    await pass(h);
    expect(await reasons()).toEqual(['NoConflicts', 'InitialNamesAccepted']);
  });

  it.each([
    [{ properties: {} }, 'properties[spec].type: Required value: must not be empty for specified object fields'],
    [{ type: 'array' }, 'properties[spec].items: Required value: must be specified'],
    [{ type: 'object', anyOf: [{ type: 'object' }] }, 'anyOf[0].type: Forbidden: must be empty to be structural'],
    [{ type: 'integer', default: 'x' }, 'default: Invalid value: "string":  in body must be of type integer: "string"'],
    [{ type: 'object', $ref: '#' }, '$ref: Forbidden: $ref is not supported'],
    [{ type: 'string', pattern: '(?=a)' }, 'error parsing regexp: invalid or unsupported Perl syntax: `(?=`'],
    [{ type: 'object', $schema: 'x' }, "OpenAPIV3Schema 'schema' is not supported"],
    [
      {
        type: 'object',
        'x-kubernetes-embedded-resource': true,
        properties: { kind: { type: 'string', default: '%' } },
      },
      'must result in valid metadata: kind: Invalid value: "%"',
    ],
    [{ type: 'object', properties: 5 }, 'cannot unmarshal number into Go struct field'],
  ])('refuses the schema %j', async (spec, message) => {
    const h = await createHarness();
    const versions = [version('v1', spec, { selectableFields: [] })];
    expect((await h.call('POST', CRDS, definition(versions))).body.message).toContain(message);
  });
});
