import { beforeAll, describe, expect, it } from 'vitest';
import { SECOND } from '../../../lib/time.ts';
import { CRDS, definition, MERGE, pass, tree, TREES } from '../custom/garden.testing.ts';
import { createHarness, type Parsed } from '../harness.testing.ts';
import {
  CONFIGURATIONS,
  createWebhookHarness,
  patchOf,
  rule,
  type WebhookHarness,
} from '../webhooks/webhooks.testing.ts';

const POLICIES = `${CONFIGURATIONS}/mutatingadmissionpolicies`;
const BINDINGS = `${CONFIGURATIONS}/mutatingadmissionpolicybindings`;
const CORE = '/api/v1/namespaces/default';
const POD = {
  metadata: { name: 'web', labels: { app: 'web' } },
  spec: { initContainers: [{ name: 'init', image: 'busybox' }], containers: [{ name: 'web', image: 'nginx' }] },
};

const matching = (resource: string, operation = '*') => ({
  resourceRules: [{ apiGroups: ['*'], apiVersions: ['*'], operations: [operation], resources: [resource] }],
});
const apply = (expression: string) => ({ patchType: 'ApplyConfiguration', applyConfiguration: { expression } });
const patch = (expression: string) => ({ patchType: 'JSONPatch', jsonPatch: { expression } });
const setApp = (value: string) => `JSONPatch{op: 'add', path: '/metadata/labels/app', value: ${value}}`;
const appendToApp = (value: string) => patch(`[${setApp(`object.metadata.labels.app + ${value}`)}]`);
const policyOf = (mutations: object[], spec: object = {}) => ({
  metadata: { name: 'p' },
  spec: { matchConstraints: matching('pods'), reinvocationPolicy: 'Never', mutations, ...spec },
});

let harness: WebhookHarness;

async function create(path: string, object: object): Promise<Parsed> {
  const { status, text, body } = await harness.call('POST', path, object);
  expect(status, text).toBe(201);
  await harness.advance(SECOND / 10);
  return body;
}

/** Replaces the policy and its binding, and returns the response to a new Pod. */
async function mutate(mutations: object[], spec: object = {}, binding: object = {}): Promise<Parsed> {
  for (const path of [BINDINGS, POLICIES]) await harness.call('DELETE', path);
  await create(POLICIES, policyOf(mutations, spec));
  await create(BINDINGS, { metadata: { name: 'b' }, spec: { policyName: 'p', ...binding } });
  return (await harness.call('POST', `${CORE}/pods?dryRun=All`, POD)).body;
}

beforeAll(async () => {
  const append = ({ object }: Parsed) =>
    patchOf({ op: 'add', path: '/metadata/labels/app', value: `${object.metadata.labels.app}-hook` });
  harness = await createWebhookHarness({ append }, '1.36');
  await create(`${CORE}/serviceaccounts`, { metadata: { name: 'default' } });
});

describe('a mutating policy', () => {
  it('is not served by 1.35', async () => {
    expect((await (await createHarness()).call('GET', POLICIES)).status).toBe(404);
  });

  const sidecar = 'Object.spec.initContainers{name: "proxy", image: "proxy:v1", restartPolicy: "Always",}';
  it.each([
    apply(`Object {\n // Pod{it's: a comment\n spec: Object.spec{initContainers: [${sidecar}]}}`),
    patch(`[JSONPatch{op: "add", path: "/spec/initContainers/-", value: ${sidecar}},]`),
  ])('injects a sidecar with $patchType, which gets defaults and the token mount', async (mutation) => {
    const matchConditions = [{ name: 'once', expression: '!object.spec.initContainers.exists(c, c.name == "proxy")' }];
    const { spec } = await mutate([mutation], { matchConditions, reinvocationPolicy: 'IfNeeded' });
    expect(spec.initContainers).toMatchObject([
      { name: 'init', volumeMounts: [{}] },
      { name: 'proxy', imagePullPolicy: 'IfNotPresent', volumeMounts: [{ readOnly: true }] },
    ]);
  });

  it('merges list items by key, and reads reserved and optional fields', async () => {
    const containers = "object.spec.containers.map(c, Object.spec.containers{name: c.name, workingDir: 'A{b: c}'})";
    const spec = `Object.spec{containers: ${containers}, ?hostname: object.metadata.?name, ?subdomain: object.?none}`;
    const pod = await mutate([apply(`Object{metadata: Object.metadata{namespace: 'default'}, spec: ${spec}}`)]);
    expect(pod.spec).toMatchObject({ hostname: 'web', containers: [{ image: 'nginx', workingDir: 'A{b: c}' }] });
    expect(pod.spec.subdomain).toBeUndefined();
    const cutaway = harness.clock.notes.findLast((note) => note.type === 'api.stages');
    expect(cutaway?.stages.flatMap(({ facts }) => facts)).toContain(
      'MutatingAdmissionPolicy: spec.containers.workingDir, spec.hostname',
    );
  });

  it.each([
    [`[${setApp("'a'")}, JSONPatch{op: 'test', path: '/kind', value: 'Job'}]`, { app: 'web' }],
    [`[JSONPatch{op: 'test', path: '/none', value: 1}, ${setApp("'a'")}]`, { app: 'web' }],
    [`[JSONPatch{op: 'test', path: '/none', value: null}, ${setApp("'a'")}]`, { app: 'a' }],
    [`(false ? [] : [${setApp("'a'")}]) + (false ? [${setApp("'b'")}] : [])`, { app: 'a' }],
    [`object.spec.initContainers.map(c, [${setApp('c.name')}]).flatten()`, { app: 'init' }],
    [
      `[JSONPatch{op: 'move', from: '/metadata/labels/app', path: '/metadata/labels/' + jsonpatch.escapeKey('a.io/b')}]`,
      { 'a.io/b': 'web' },
    ],
  ])('applies %s', async (expression, labels) => {
    expect((await mutate([patch(expression)])).metadata.labels).toEqual(labels);
  });

  it.each([
    [
      'atomic arrays, maps or structs: .spec.containers[0].args',
      apply("Object{spec: Object.spec{containers: [Object.spec.containers{name: 'web', args: ['a']}]}}"),
    ],
    ['.spec.replicas: field not declared in schema', apply('Object{spec: Object.spec{replicas: 1}}')],
    ['unexpected type name "Object.status", expected "Object.spec"', apply('Object{spec: Object.status{}}')],
    ['resulted in error: no such key: none', apply('Object{spec: object.none}')],
    ['cost limit exceeded', apply(`Object{spec: ['${'a'.repeat(999)}']${'.map(a, [a, a])'.repeat(40)}}`)],
    ['JSON Patch: add operation does not apply', patch("[JSONPatch{op: 'add', path: '/a/b', value: 1}]")],
    ['JSON Patch: test operation does not apply', patch("[JSONPatch{op: 'test', path: '/a/b', value: 1}]")],
  ])('leaves "%s" to its failurePolicy', async (message, mutation) => {
    const status = await mutate([mutation]);
    expect(status).toMatchObject({ code: 403, reason: 'Invalid', message: expect.stringContaining(message) });
    expect(status.message).toMatch(/^policy 'p' with binding 'b' denied request: /);
    const pod = await mutate([mutation, appendToApp("'2'")], { failurePolicy: 'Ignore' });
    expect(pod.metadata.labels.app).toBe('web2');
  });

  it("can't ignore a JSON Patch that adds an unknown field", async () => {
    const status = await mutate([patch("[JSONPatch{op: 'add', path: '/spec/a', value: 1}]")], {
      failurePolicy: 'Ignore',
    });
    expect(status.message).toBe('Internal error occurred: strict decoding error: unknown field "spec.a"');
  });

  it('runs once per parameter, with fresh variables for each mutation', async () => {
    for (const name of ['x', 'y']) await create(`${CORE}/configmaps`, { metadata: { name } });
    const variables = [{ name: 'app', expression: 'object.metadata.labels.app + params.metadata.name' }];
    const spec = { paramKind: { apiVersion: 'v1', kind: 'ConfigMap' }, variables };
    const mutation = patch(`[${setApp('variables.app')}]`);
    const run = (ref: object) =>
      mutate([mutation, mutation], spec, { paramRef: { ...ref, parameterNotFoundAction: 'Deny' } });
    expect((await run({ selector: {} })).metadata.labels.app).toBe('webxxyy');
    expect((await run({ name: 'z' })).message).toContain('failed to configure binding: no params found');
  });

  it('takes turns with webhooks, twice at most', async () => {
    await harness.install('mutating', { append: { ...rule('pods'), reinvocationPolicy: 'IfNeeded' } });
    const run = async (reinvocationPolicy: string) =>
      (await mutate([appendToApp("'-cel'")], { reinvocationPolicy })).metadata.labels.app;
    expect(await run('Never')).toBe('web-cel-hook');
    expect(await run('IfNeeded')).toBe('web-cel-hook-cel-hook');
    await harness.call('DELETE', `${CONFIGURATIONS}/mutatingwebhookconfigurations`);
  });

  it('mutates custom resources and their scale', async () => {
    await create(CRDS, definition());
    await pass(harness);
    const mutations = [
      apply("Object{spec: Object.spec{birds: [Object.spec.birds{name: 'owl'}]}}"),
      patch("[JSONPatch{op: 'remove', path: '/spec/height'}]"),
    ];
    await mutate(mutations, { matchConstraints: matching('trees') });
    const { spec } = await create(
      TREES,
      tree('t', { species: 'pear', height: 20, branches: 1, birds: [{ name: 'jay' }] }),
    );
    expect(spec).toMatchObject({ height: 150, birds: [{ name: 'jay' }, { name: 'owl' }] });
    await mutate([apply('Object{spec: Object.spec{replicas: object.spec.replicas * 2}}')], {
      matchConstraints: matching('trees/scale'),
    });
    expect((await harness.call('PATCH', `${TREES}/t/scale`, { spec: { replicas: 3 } }, MERGE)).body.spec).toEqual({
      replicas: 6,
    });
  });

  it('never sees policies, bindings, reviews or deletions', async () => {
    await create(`${CORE}/secrets`, { metadata: { name: 'old' } });
    expect((await mutate([apply('Object{a: 1 / 0}')], { matchConstraints: matching('*') })).code).toBe(403);
    expect((await harness.call('DELETE', `${CORE}/secrets/old`)).status).toBe(200);
    await create('/apis/authentication.k8s.io/v1/selfsubjectreviews', {});
    for (const path of [`${POLICIES}/p`, `${BINDINGS}/b`])
      expect((await harness.call('PATCH', path, { metadata: { labels: { a: 'b' } } }, MERGE)).status).toBe(200);
    const { body } = await harness.call('GET', POLICIES, undefined, {
      accept: 'application/json;as=Table;v=v1;g=meta.k8s.io',
    });
    expect(body.rows[0].cells.slice(0, 3)).toEqual(['p', 1, '<unset>']);
  });

  it.each([
    ['mutations must contain at least one item', [], {}],
    ['spec.reinvocationPolicy: Required value', [], { reinvocationPolicy: '' }],
    ['resourceRules.operations: Unsupported value: "DELETE"', [], { matchConstraints: matching('pods', 'DELETE') }],
    ["undeclared reference to 'Object'", [], { variables: [{ name: 'a', expression: 'Object{}' }] }],
    ['must not be specified when patchType is JSONPatch', [{ ...apply(''), patchType: 'JSONPatch' }], {}],
    ['must evaluate to Object but got Object.spec', [apply('Object.spec{}')], {}],
    ['must evaluate to list(JSONPatch) but got JSONPatch', [patch('JSONPatch{}')], {}],
    ["expected type of field 'op' is 'string' but provided type is 'int'", [patch('[JSONPatch{op: 1}]')], {}],
    ["1:4: undeclared reference to 'Pod'", [apply('Pod{}')], {}],
    ['1:8: Syntax error', [apply("Object{'a': 1}")], {}],
  ])('is invalid: %s', async (message, mutations, spec) => {
    expect((await harness.call('POST', POLICIES, policyOf(mutations, spec))).body.message).toContain(message);
  });
});
