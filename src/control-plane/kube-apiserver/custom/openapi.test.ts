import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../lib/time.ts';
import { createHarness, type Harness } from '../harness.testing.ts';

const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const NAME = 'org.example.garden.v1.Pod';
const OPEN = 'x-kubernetes-preserve-unknown-fields';

const SPEC = {
  type: 'object',
  required: ['content', 'note'],
  properties: {
    content: { type: 'integer', default: 5, example: 7, anyOf: [{ minimum: 1 }] },
    note: { type: 'string', nullable: true },
    size: { 'x-kubernetes-int-or-string': true },
    extra: { type: 'object', [OPEN]: true, properties: { a: { type: 'string' } } },
    seed: { type: 'object', 'x-kubernetes-embedded-resource': true, properties: { a: { type: 'string' } } },
  },
};

async function pass(h: Harness): Promise<void> {
  for (let i = 0; i < 50; i++) await h.advance(SECOND / 50);
}

/** The kind has the name of a built-in one. Its second version takes any field. */
async function garden(): Promise<Harness> {
  const h = await createHarness();
  const version = (name: string, schema: object) => ({
    name,
    served: true,
    storage: name === 'v1',
    schema: { openAPIV3Schema: { type: 'object', ...schema } },
    subresources: { status: {} },
  });
  const versions = [version('v1', { properties: { spec: SPEC } }), version('v2', { [OPEN]: true })];
  const created = await h.call('POST', CRDS, {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'pods.garden.example.org' },
    spec: { group: 'garden.example.org', scope: 'Namespaced', names: { plural: 'pods', kind: 'Pod' }, versions },
  });
  expect(created.status).toBe(201);
  await pass(h);
  return h;
}

describe('OpenAPI of custom kinds', () => {
  it('has a v3 document for each served version, on the server that knows the definition', async () => {
    const h = await garden();
    const index = async (of: Harness) => (await of.call('GET', '/openapi/v3')).body.paths;
    const { body, text } = await h.call('GET', (await index(h))['apis/garden.example.org/v1'].serverRelativeURL);
    const { properties } = body.components.schemas[NAME];
    expect(properties.metadata.description).toContain("Standard object's metadata");
    expect(properties.spec.properties.content).toEqual({ type: 'integer', default: 5, anyOf: [{ minimum: 1 }] });
    expect(properties.spec.properties.size.anyOf).toEqual([{ type: 'integer' }, { type: 'string' }]);
    expect(properties.spec.properties.seed.required).toEqual(['kind', 'apiVersion']);
    for (const [, name = ''] of text.matchAll(/#\/components\/schemas\/([^"]+)/g))
      expect(Object.keys(body.components.schemas)).toContain(name);
    expect(text).not.toMatch(/strategic-merge-patch|io\.k8s\.api\.core/);
    expect(await index(await createHarness())).not.toHaveProperty(['apis/garden.example.org/v1']);

    const unserve = [{ op: 'replace', path: '/spec/versions/1/served', value: false }];
    expect(await index(h)).toHaveProperty(['apis/garden.example.org/v2']);
    await h.call('PATCH', `${CRDS}/pods.garden.example.org`, unserve, {
      'content-type': 'application/json-patch+json',
    });
    await pass(h);
    expect(await index(h)).not.toHaveProperty(['apis/garden.example.org/v2']);
  });

  it('leaves out in v2 the parts that would make kubectl refuse valid objects, and follows a deletion', async () => {
    const h = await garden();
    const before = await h.call('GET', '/openapi/v2');
    const { definitions } = before.body;
    expect(definitions[NAME].properties.spec).toMatchObject({ required: ['content'] });
    const { content, note, extra } = definitions[NAME].properties.spec.properties;
    expect([content, note, extra]).toEqual([{ type: 'integer' }, {}, { [OPEN]: true }]);
    expect(Object.keys(definitions['org.example.garden.v2.Pod'])).toEqual(['type', 'x-kubernetes-group-version-kind']);
    expect(definitions['io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSON']).not.toHaveProperty('type');
    await h.call('DELETE', `${CRDS}/pods.garden.example.org`);
    await pass(h);
    const after = await h.call('GET', '/openapi/v2', undefined, { 'if-none-match': before.headers['etag'] ?? '' });
    expect(after.status).toBe(200);
    expect(after.text).not.toContain('garden');
  });
});
