import { describe, expect, it } from 'vitest';
import { parseYaml, splitYamlDocuments } from '../../../lib/yaml/index.ts';
import { FakeTerminal } from '../fake-server.testing.ts';
import { str } from '../object.ts';

// verification/kubectl/parity-kustomize.txt compares more cases with the real kubectl.
const pod = (name: string, namespace: string): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace },
  spec: { volumes: [{ configMap: { name: 'settings' } }] },
});
const PODS = [pod('a', 'shop'), pod('b', 'default')];
const settings = (namespace: string): object => ({ name: 'settings', namespace, literals: ['a=1'] });

async function built(kustomization: object, objects: readonly object[] = PODS): Promise<unknown[]> {
  const terminal = new FakeTerminal();
  terminal.files.set('/k/kustomization.yaml', JSON.stringify({ resources: ['all.yaml'], ...kustomization }));
  terminal.files.set('/k/all.yaml', objects.map((each) => JSON.stringify(each)).join('\n'));
  const { stdout, stderr } = await terminal.run(['kustomize', '/k']);
  return stderr === '' ? splitYamlDocuments(stdout).map(parseYaml) : [stderr];
}

const summary = (object: unknown): string =>
  `${str(object, 'metadata', 'namespace')}/${str(object, 'metadata', 'name')} ${str(object, 'spec', 'volumes', 0, 'configMap', 'name')}`.trim();

describe('namespaces in kustomize', () => {
  it("puts a generated object into its namespace, and changes only that namespace's references", async () => {
    expect((await built({ configMapGenerator: [settings('shop')] })).map(summary)).toEqual([
      'shop/settings-h29d89cmmt',
      'default/b settings',
      'shop/a settings-h29d89cmmt',
    ]);
  });

  it('generates one name in two namespaces, but not twice in one', async () => {
    expect(await built({ configMapGenerator: [settings('shop'), settings('')] })).toHaveLength(4);
    expect(await built({ configMapGenerator: [settings('default'), settings('')] })).toEqual([
      expect.stringContaining('exists; behavior must be merge or replace'),
    ]);
  });

  it('refuses a namespace that gives two objects the same id', async () => {
    expect(await built({ namespace: 'prod' }, [pod('a', 'shop'), pod('a', 'other')])).toEqual([
      expect.stringContaining('namespace transformation produces ID conflict'),
    ]);
  });

  it('moves the subjects of a binding with their account', async () => {
    const subjects = ['old', 'foreign'].map((namespace) => ({ kind: 'ServiceAccount', name: 'robot', namespace }));
    const [, binding] = await built({ namespace: 'prod' }, [
      { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'robot', namespace: 'old' } },
      { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRoleBinding', metadata: { name: 'b' }, subjects },
    ]);
    expect(binding).toMatchObject({ subjects: [{ namespace: 'prod' }, { namespace: 'foreign' }] });
  });

  it('runs a NamespaceTransformer', async () => {
    const config =
      'apiVersion: builtin\nkind: NamespaceTransformer\nmetadata: {name: t, namespace: prod}\nunsetOnly: true';
    const objects = await built({ transformers: [config] }, [pod('a', 'shop'), pod('b', '')]);
    expect(objects.map(summary)).toEqual(['prod/b settings', 'shop/a settings']);
  });

  it('names what it does not simulate, and ends a cycle', async () => {
    expect(await built({ vars: [] })).toEqual([expect.stringContaining("Kubarium does not simulate 'vars'")]);
    expect(await built({ resources: ['.'] })).toEqual([expect.stringContaining('cycle detected')]);
  });
});

describe('addresses in kustomize', () => {
  const SITE = 'https://raw.githubusercontent.com/example/site/v1';
  const FILES: Readonly<Record<string, string>> = {
    [`${SITE}/deploy/kustomization.yml`]: 'bases: [../base]\nnamePrefix: x-',
    [`${SITE}/base/kustomization.yaml`]: 'resources: [pod.yaml]',
    [`${SITE}/base/pod.yaml`]: JSON.stringify(pod('a', 'shop')),
    [`${SITE}/outside/kustomization.yaml`]: 'resources: [/k]',
  };
  const terminal = new FakeTerminal();
  terminal.workingDirectory = '/k';
  terminal.download = async (url) => {
    if (url.includes('/private/')) return { failure: 'refused', text: 'you did not allow this download' };
    const body = url.includes('/endless/') ? 'resources: [more]' : FILES[url];
    return { status: body === undefined ? 404 : 200, statusText: '', body: body ?? '' };
  };

  it.each([
    'github.com/example/site/deploy?ref=v1',
    'https://github.com/example/site//deploy/?timeout=120&ref=v1',
    'git@github.com:example/site.git/deploy?version=v1',
  ])('builds %s and warns once', async (address) => {
    const { stdout, stderr } = await terminal.run(['kustomize', address]);
    expect(stdout).toContain('name: x-a');
    expect(stderr).toMatch(/^# Warning: 'bases'.*\n$/);
  });

  it.each(['github.com/example/site/base?ref=v1', `${SITE}/base/pod.yaml`])(
    'reads the resource %s',
    async (address) => {
      terminal.files.set('/k/kustomization.yaml', `namePrefix: my-\nresources:\n- ${address}`);
      expect((await terminal.run(['kustomize'])).stdout).toContain('name: my-a');
    },
  );

  it.each([
    ['github.com/example/site/nope', "site/HEAD/nope': it is no public file"],
    ['github.com/example/site/outside?ref=v1', "security; file '/k'"],
    ['github.com/example/private', 'you did not allow this download'],
    ['github.com/example/endless', '200 downloads'],
    ['https://gitlab.com/example/site', 'Kubarium does not simulate repositories outside of github.com'],
  ])('explains why it cannot apply %s', async (address, text) => {
    expect((await terminal.run(['apply', '-k', address])).stderr).toContain(text);
  });
});

it('keeps the type of the field that a replacement sets', async () => {
  const object = { ...pod('a', 'shop'), from: { text: '1', number: 2 }, to: { number: 0, text: '' } };
  const copy = (from: string, to: string) => ({
    source: { kind: 'Pod', fieldPath: `from.${from}` },
    targets: [{ select: { kind: 'Pod' }, fieldPaths: [`to.${to}`], options: { create: true } }],
  });
  const replacements = [copy('text', 'number'), copy('number', 'text'), copy('text', 'created')];
  expect(await built({ replacements }, [object])).toMatchObject([{ to: { number: 1, text: '2', created: 1 } }]);
});
