// Details on which upstream's conformance tests depend.
import { expect, it } from 'vitest';
import { newRevision } from '../../client/controller/revisions.ts';
import { createHarness, type Parsed } from './harness.testing.ts';

it('selects events by their source, and by their reporting controller if they have none', async () => {
  const { call } = await createHarness();
  const [core, v1] = ['/api/v1/namespaces/default/events', '/apis/events.k8s.io/v1/namespaces/default/events'];
  const regarding = { namespace: 'default' };
  const reported = {
    eventTime: '2026-01-01T00:00:00.000000Z',
    reportingInstance: 'i',
    action: 'a',
    reason: 'r',
    type: 'Normal',
  };
  await call('POST', v1, { metadata: { name: 'new' }, ...reported, regarding, reportingController: 'first' });
  const source = { component: 'second' };
  await call('POST', core, {
    metadata: { name: 'old' },
    involvedObject: regarding,
    source,
    reportingComponent: 'first',
  });
  const namesOf = async (path: string, selector: string): Promise<unknown> =>
    (await call('GET', `${path}?fieldSelector=${selector}`)).body.items.map((event: Parsed) => event.metadata.name);
  expect(await namesOf(core, 'source=first')).toEqual(['new']);
  expect(await namesOf(core, 'source!=first')).toEqual(['old']);
  expect(await namesOf(core, 'source=second')).toEqual(['old']);
  expect(await namesOf(v1, 'reportingController=first')).toEqual(['new', 'old']);
});

it("serves the data of a controller's revision with sorted keys", async () => {
  const { call } = await createHarness();
  const spec = { restartPolicy: 'Always', containers: [{ name: 'c', image: 'nginx' }] };
  const template = { spec, metadata: { labels: { b: '1', a: '2' } } };
  const metadata = { name: 'ds', namespace: 'default', uid: 'u' };
  const owner = { apiVersion: 'apps/v1', kind: 'DaemonSet', metadata, spec: { template } };
  const path = '/apis/apps/v1/namespaces/default/controllerrevisions';
  await call('POST', path, newRevision(owner, 'h', 'hash', 1));
  expect((await call('GET', path)).text).toContain(
    '"data":{"spec":{"template":{"$patch":"replace","metadata":{"labels":{"a":"2","b":"1"}},"spec":{"containers":[{"image":"nginx","name":"c"}],"restartPolicy":"Always"}}}}',
  );
});
