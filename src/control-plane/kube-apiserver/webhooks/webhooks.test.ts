import { describe, expect, it } from 'vitest';
import { CONFIG_MAP } from '../../../api/kinds/index.ts';
import { SECOND } from '../../../lib/time.ts';
import { checkAdmission } from '../admission/admission.ts';
import { ANONYMOUS } from '../auth.ts';
import { createServer } from '../create-server.ts';
import type { Parsed } from '../harness.testing.ts';
import { CONFIGURATIONS, createWebhookHarness, patchOf, rule, type WebhookHandler } from './webhooks.testing.ts';

const HOME = '/api/v1/namespaces/default';
const MAPS = `${HOME}/configmaps`;
const MERGE = { 'content-type': 'application/merge-patch+json' };
const map = (name: string, labels?: object) => ({ metadata: { name, labels }, data: { a: '1' } });
const POD = { metadata: { name: 'web' }, spec: { containers: [{ name: 'web', image: 'nginx' }] } };
const allow: WebhookHandler = () => ({});
const deny: WebhookHandler = () => ({ allowed: false, status: { message: 'no' } });

describe('webhook configurations', () => {
  it('get defaults, and each mistake is named', async () => {
    const { install } = await createWebhookHarness({});
    const service = { namespace: 'default', name: 'hook' };
    const { webhooks } = await install('mutating', { a: { ...rule('pods'), clientConfig: { service } } });
    expect(webhooks[0]).toMatchObject({
      failurePolicy: 'Fail',
      matchPolicy: 'Equivalent',
      reinvocationPolicy: 'Never',
      timeoutSeconds: 10,
      clientConfig: { service: { port: 443 } },
      rules: [{ scope: '*' }],
    });
    const wrong = { name: 'a.b', sideEffects: undefined, timeoutSeconds: 31, admissionReviewVersions: ['v2'] };
    const { details } = await install('validating', { a: { ...rule('pods/* pods/exec', 'GET'), ...wrong } });
    expect(details.causes.map(({ field, message }: Parsed) => `${field}: ${message}`)).toEqual([
      'webhooks[0].name: Invalid value: "a.b": should be a domain with at least three segments separated by dots',
      'webhooks[0].rules[0].operations[0]: Unsupported value: "GET": supported values: "*", "CONNECT", "CREATE", "DELETE", "UPDATE"',
      `webhooks[0].rules[0].resources[1]: Invalid value: "pods/exec": if 'pods/*' is present, must not specify pods/exec`,
      'webhooks[0].sideEffects: Required value: must specify one of None, NoneOnDryRun',
      'webhooks[0].timeoutSeconds: Invalid value: 31: the timeout value must be between 1 and 30 seconds',
      'webhooks[0].admissionReviewVersions: Invalid value: ["v2"]: must include at least one of v1, v1beta1',
    ]);
  });

  it.each([
    ['https://hook:https/', 'invalid port ":https" after host'],
    ['https://my hook/', 'invalid character " " in host name'],
    ['https://hook/100%', 'invalid URL escape "%"'],
  ])('cannot have the URL %s', async (url, problem) => {
    const { install } = await createWebhookHarness({});
    const { message } = await install('validating', { a: { clientConfig: { url } } });
    expect(message).toContain(`url: Required value: url must be a valid URL: parse "${url}": ${problem}; desired`);
  });

  it('can be deleted while a dead webhook blocks everything else, also on a server that has just started', async () => {
    const { install, call, etcd, clock, server } = await createWebhookHarness({});
    await install('validating', { dead: rule('*/*') });
    const failure =
      'Internal error occurred: failed calling webhook "dead.example.org": failed to call webhook: Post "https://10.0.0.9/dead?timeout=10s": dial tcp 10.0.0.9:443: connect: connection refused';
    expect((await call('POST', MAPS, map('a'))).body).toMatchObject({ code: 500, message: failure });
    const starting = createServer(clock.env, etcd, server.options, server.createHttpClient);
    const target = { kind: CONFIG_MAP, subresource: '', namespace: 'default', name: 'a', dryRun: false };
    const attributes = { ...target, operation: 'DELETE', user: ANONYMOUS } as const;
    const early = checkAdmission(starting, { ...attributes, warnings: [] }, undefined, undefined).catch(String);
    await clock.advance(SECOND);
    expect(await early).toContain(failure);
    expect((await call('DELETE', `${CONFIGURATIONS}/validatingwebhookconfigurations/dead`)).status).toBe(200);
    await clock.advance(SECOND);
    expect((await call('POST', MAPS, map('a'))).status).toBe(201);
  });
});

describe('a validating webhook', () => {
  it('sees the requests that its rules and selectors match', async () => {
    const { install, call, calls } = await createWebhookHarness({ labelled: allow, home: allow, wide: allow });
    await install('validating', {
      labelled: { ...rule('configmaps'), objectSelector: { matchLabels: { check: 'yes' } } },
      home: { ...rule('configmaps namespaces', 'CREATE'), namespaceSelector: { matchLabels: { team: 'a' } } },
      wide: rule('configmaps namespaces', 'CREATE', { scope: 'Cluster' }),
    });
    await call('POST', '/api/v1/namespaces', { metadata: { name: 'a', labels: { team: 'a' } } });
    await call('POST', '/api/v1/namespaces/a/configmaps', map('inside'));
    await call('POST', MAPS, map('plain'));
    await call('POST', `${MAPS}?dryRun=All&fieldManager=me`, map('tried', { check: 'yes' }));
    await call('POST', MAPS, map('marked', { check: 'yes' }));
    await call('PATCH', `${MAPS}/marked`, { metadata: { labels: null } }, MERGE);
    await call('DELETE', `${MAPS}/marked`);
    expect(calls.map(({ path, request }) => `${path} ${request.operation} ${request.name}`)).toEqual([
      'home CREATE a',
      'wide CREATE a',
      'home CREATE inside',
      'labelled CREATE tried',
      'labelled CREATE marked',
      'labelled UPDATE marked',
    ]);
    expect(calls[3]?.request).toMatchObject({
      kind: { group: '', version: 'v1', kind: 'ConfigMap' },
      resource: { resource: 'configmaps' },
      namespace: 'default',
      userInfo: { username: 'kubernetes-admin' },
      oldObject: null,
      dryRun: true,
      options: { kind: 'CreateOptions', dryRun: ['All'], fieldManager: 'me' },
    });
  });

  it('is called only if its conditions hold, and a failing condition follows the failure policy', async () => {
    const { install, call } = await createWebhookHarness({ picky: deny, lenient: deny, strict: allow });
    const when = (expression: string) => ({ ...rule('configmaps'), matchConditions: [{ name: 'c', expression }] });
    expect((await install('validating', { odd: when('... [] bad') })).message).toContain('compilation failed');
    await install('validating', {
      picky: when("object.metadata.name == 'a' && authorizer.group('').resource('pods').check('list').allowed()"),
      lenient: { ...when("object.data.missing == ''"), failurePolicy: 'Ignore' },
      strict: when("request.name == 'c' && object.data.missing == ''"),
    });
    expect((await call('POST', MAPS, map('a'))).body.message).toContain('"picky.example.org" denied');
    expect((await call('POST', MAPS, map('b'))).status).toBe(201);
    expect((await call('POST', MAPS, map('c'))).body).toMatchObject({
      code: 403,
      message: expect.stringContaining('no such key: missing'),
    });
  });

  it('gets the own object of a subresource, and no deletion after an eviction', async () => {
    const { install, call, calls } = await createWebhookHarness({ all: allow, gate: deny });
    await call('POST', `${HOME}/serviceaccounts`, { metadata: { name: 'default' } });
    await call('POST', `${HOME}/pods`, POD);
    await install('validating', { all: rule('pods/*'), gate: rule('pods/exec', 'CONNECT') });
    const refused = await call('POST', `${HOME}/pods/web/exec?command=ls&command=/&stdout=true`);
    expect(refused.body).toMatchObject({
      code: 400,
      message: 'admission webhook "gate.example.org" denied the request: no',
    });
    await call('POST', `${HOME}/pods/web/binding`, { metadata: { name: 'web' }, target: { name: 'n' } });
    expect((await call('POST', `${HOME}/pods/web/eviction`, { metadata: { name: 'web' } })).status).toBe(201);
    const seen = calls.filter(({ path }) => path === 'all').map(({ request }) => request);
    expect(seen.map(({ operation, kind }) => `${operation} ${kind.kind}`)).toEqual([
      'CONNECT PodExecOptions',
      'CREATE Binding',
      'CREATE Eviction',
    ]);
    expect(seen[0].object).toEqual({ kind: 'PodExecOptions', apiVersion: 'v1', stdout: true, command: ['ls', '/'] });
  });

  it('runs beside the others, warns, and fails as its policy says', async () => {
    const slow: WebhookHandler = () => ({ delay: 5 * SECOND, warnings: ['slow', 'two\nlines'] });
    const { install, call, clock } = await createWebhookHarness({ one: slow, two: slow, late: slow, strict: slow });
    const maps = rule('configmaps');
    await install('validating', {
      one: maps,
      two: maps,
      late: { ...maps, timeoutSeconds: 1, failurePolicy: 'Ignore' },
    });
    const start = clock.env.uptime();
    expect(await call('POST', MAPS, map('a'))).toMatchObject({ status: 201, headers: { warning: '299 - "slow"' } });
    expect(clock.env.uptime() - start).toBeLessThan(7 * SECOND);
    await install('validating', { strict: { ...maps, timeoutSeconds: 1 } });
    expect((await call('DELETE', `${MAPS}/a`)).body.message).toContain(
      '/strict?timeout=1s": context deadline exceeded',
    );
  });

  it.each<[string, ReturnType<WebhookHandler>, string]>([
    ['v1', { uid: 'other' }, 'received invalid webhook response: expected response.uid='],
    ['v1', { review: {} }, 'webhook response was absent'],
    ['v1', patchOf({}), 'validating webhook may not return response.patch'],
    ['v1', { allowed: 'yes' }, 'cannot unmarshal string'],
    ['v1', { allowed: false, status: { code: 'x' } }, 'cannot unmarshal string'],
    ['v1beta1', { review: { response: { allowed: false } } }, 'denied the request without explanation'],
  ])('has its answer in %s checked: %j', async (version, answer, message) => {
    const { install, call } = await createWebhookHarness({ odd: () => answer });
    await install('validating', { odd: { ...rule('configmaps'), admissionReviewVersions: [version] } });
    expect((await call('POST', MAPS, map('a'))).body.message).toContain(message);
  });
});

describe('a mutating webhook', () => {
  it('adds a container, which gets defaults and the token, and an earlier webhook is asked again', async () => {
    const { install, call, calls } = await createWebhookHarness({
      again: ({ object }) =>
        patchOf({ op: 'add', path: '/metadata/labels', value: { containers: `${object.spec.containers.length}` } }),
      once: allow,
      inject: () => patchOf({ op: 'add', path: '/spec/containers/-', value: { name: 'side', image: 'x:1', odd: 1 } }),
    });
    await call('POST', `${HOME}/serviceaccounts`, { metadata: { name: 'default' } });
    const pods = rule('pods', 'CREATE');
    await install('mutating', { again: { ...pods, reinvocationPolicy: 'IfNeeded' }, once: pods, inject: pods });
    const { metadata, spec } = (await call('POST', `${HOME}/pods`, POD)).body;
    expect(calls.map(({ path }) => path)).toEqual(['again', 'once', 'inject', 'again']);
    expect(metadata.labels).toEqual({ containers: '2' });
    expect(spec.containers[1]).toMatchObject({ imagePullPolicy: 'IfNotPresent', volumeMounts: [{ readOnly: true }] });
    expect(spec.containers[1]).not.toHaveProperty('odd');
  });

  it('may rename a new object, and gets errors for patches that cannot work', async () => {
    let operation = {};
    const { install, call } = await createWebhookHarness({
      edit: () => patchOf({ op: 'test', path: '/kind', value: 'ConfigMap' }, operation),
    });
    await install('mutating', { edit: rule('configmaps') });
    const create = async (op: string, path: string, value: unknown): Promise<Parsed> => {
      operation = { op, path, value };
      return (await call('POST', MAPS, map('a'))).body;
    };
    expect((await create('replace', '/metadata/name', 'b')).metadata.name).toBe('b');
    expect((await create('replace', '/metadata/namespace', 'kube-system')).reason).toBe('BadRequest');
    expect((await create('add', '/data/a', 1)).message).toContain('cannot unmarshal number');
    expect((await create('add', '/metadata/labels/x', 'y')).message).toBe(
      'Internal error occurred: add operation does not apply: doc is missing path: "/metadata/labels/x": missing value',
    );
    expect((await call('DELETE', `${MAPS}/b`)).body.message).toContain('attempted to modify the object');
  });

  it('gets a custom resource in the version of its rule, and a Scale for the subresource', async () => {
    const { install, call, calls, advance } = await createWebhookHarness({
      tree: () => patchOf(...['size', 'unknown'].map((name) => ({ op: 'add', path: `/spec/${name}`, value: 3 }))),
      cap: () => patchOf({ op: 'replace', path: '/spec/replicas', value: 5 }),
      exact: deny,
    });
    const spec = { type: 'object', properties: { size: { type: 'integer' } } };
    await call('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: 'trees.example.org' },
      spec: {
        group: 'example.org',
        scope: 'Cluster',
        names: { plural: 'trees', kind: 'Tree' },
        versions: ['v1', 'v2'].map((name) => ({
          name,
          served: true,
          storage: name === 'v1',
          schema: { openAPIV3Schema: { type: 'object', properties: { spec } } },
          subresources: { scale: { specReplicasPath: '.spec.size', statusReplicasPath: '.status.size' } },
        })),
      },
    });
    await advance(SECOND);
    const newer = rule('trees', 'CREATE', { apiVersions: ['v2'] });
    await install('mutating', { tree: newer, exact: { ...newer, matchPolicy: 'Exact' }, cap: rule('trees/scale') });
    const [trees, type] = ['/apis/example.org/v1/trees', { apiVersion: 'example.org/v1', kind: 'Tree' }];
    const { body } = await call('POST', trees, { ...type, metadata: { name: 'oak' }, spec: {} });
    expect([body.apiVersion, body.spec]).toEqual(['example.org/v1', { size: 3 }]);
    expect(calls[0]?.request).toMatchObject({
      object: { apiVersion: 'example.org/v2' },
      requestKind: { version: 'v1' },
    });
    expect((await call('PATCH', `${trees}/oak/scale`, { spec: { replicas: 9 } }, MERGE)).body.spec.replicas).toBe(5);
    expect(calls[1]?.request).toMatchObject({ kind: { kind: 'Scale' }, oldObject: { spec: { replicas: 3 } } });
  });
});
