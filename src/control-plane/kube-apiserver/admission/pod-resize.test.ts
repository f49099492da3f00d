import { expect, it } from 'vitest';
import type { MinorVersion } from '../../../api/releases.ts';
import { SECOND } from '../../../lib/time.ts';
import { createHarness } from '../harness.testing.ts';

const CORE = '/api/v1/namespaces/default';
const container = (name: string, cpu: string) => ({ name, image: 'nginx', resources: { requests: { cpu } } });

/** Puts a Pod on a Node with two CPUs, and returns a function that resizes it. */
async function setUp(version: MinorVersion, declaredFeatures: string[] = []) {
  const { call, advance } = await createHarness({ version });
  await call('POST', `${CORE}/serviceaccounts`, { metadata: { name: 'default' } });
  await call('POST', '/api/v1/nodes', {
    metadata: { name: 'n' },
    status: { allocatable: { cpu: '2' }, declaredFeatures },
  });
  await call('POST', `${CORE}/pods`, {
    metadata: { name: 'web' },
    spec: { nodeName: 'n', initContainers: [container('init', '1')], containers: [container('web', '1')] },
  });
  await advance(SECOND);
  return async (spec: object): Promise<string> => {
    const headers = { 'content-type': 'application/strategic-merge-patch+json' };
    return (await call('PATCH', `${CORE}/pods/web/resize`, { spec }, headers)).body.message ?? 'resized';
  };
}

it("rejects a resize beyond the Node's allocatable resources from 1.36 on", async () => {
  const [before, after] = [await setUp('1.35'), await setUp('1.36')];
  expect(await before({ containers: [container('web', '3')] })).toBe('resized');
  expect(await after({ containers: [container('web', '2')] })).toBe('resized');
  expect(await after({ containers: [container('web', '3')] })).toBe(
    `pods "web" is forbidden: node didn't have enough allocatable resources: cpu, requested: 3000, allocatable: 2000`,
  );
});

it('resizes an init container only on a Node that declares the feature', async () => {
  const feature = 'InPlacePodVerticalScalingInitContainers';
  const [onOldNode, onNewNode] = [await setUp('1.36'), await setUp('1.36', [feature])];
  const spec = { initContainers: [container('init', '2')] };
  expect(await onOldNode(spec)).toContain(`requires features ${feature} which are not available on node "n"`);
  expect(await onNewNode(spec)).toBe('resized');
});
