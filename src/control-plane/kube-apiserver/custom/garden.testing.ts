// A definition and its objects, for tests with one API server.
import { expect } from 'vitest';
import { SECOND } from '../../../lib/time.ts';
import { createHarness, type Harness } from '../harness.testing.ts';

export const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
export const TREES = '/apis/garden.example.org/v1/namespaces/default/trees';
export const MERGE = { 'content-type': 'application/merge-patch+json' };
export const APPLY = { 'content-type': 'application/apply-patch+yaml' };

export const SPEC = {
  type: 'object',
  required: ['species'],
  properties: {
    species: { type: 'string', enum: ['apple', 'pear'] },
    height: { type: 'integer', minimum: 10, default: 150 },
    branches: { type: 'integer' },
    notes: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
    birds: {
      type: 'array',
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['name'],
      items: {
        type: 'object',
        required: ['name'],
        properties: { name: { type: 'string' }, eggs: { type: 'integer' } },
      },
    },
  },
};

export function version(name: string, spec: object = SPEC, more: object = {}) {
  const status = { type: 'object', properties: { branches: { type: 'integer' } } };
  return {
    name,
    served: true,
    storage: name === 'v1',
    schema: { openAPIV3Schema: { type: 'object', properties: { spec, status } } },
    subresources: { status: {}, scale: { specReplicasPath: '.spec.branches', statusReplicasPath: '.status.branches' } },
    additionalPrinterColumns: [{ name: 'Species', type: 'string', jsonPath: '.spec.species' }],
    selectableFields: [{ jsonPath: '.spec.species' }],
    ...more,
  };
}

export function definition(versions = [version('v1')], names = { plural: 'trees', kind: 'Tree' }) {
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${names.plural}.garden.example.org` },
    spec: { group: 'garden.example.org', scope: 'Namespaced', names, versions },
  };
}

export const tree = (name: string, spec: object, metadata = {}) => ({
  apiVersion: 'garden.example.org/v1',
  kind: 'Tree',
  metadata: { name, ...metadata },
  spec,
});

export async function pass(h: Harness, seconds = 1): Promise<void> {
  for (let i = 0; i < seconds * 50; i++) await h.advance(SECOND / 50);
  expect(h.clock.crashed).toEqual([]);
}

export async function garden(versions?: Parameters<typeof definition>[0]): Promise<Harness> {
  const h = await createHarness();
  expect((await h.call('POST', CRDS, definition(versions))).status).toBe(201);
  await pass(h);
  return h;
}

export async function change(h: Harness, versions: readonly object[]): Promise<void> {
  expect((await h.call('PATCH', `${CRDS}/trees.garden.example.org`, { spec: { versions } }, MERGE)).status).toBe(200);
  await pass(h);
}
