import { expect, it } from 'vitest';
import { Watched } from '../../explain/headline/watched.testing.ts';
import { SECOND } from '../../sim/env.ts';
import { inputs } from '../session/inputs.ts';
import { MANIFEST, STOPS } from './stops.ts';

it('reaches every stop, shows all six cutaways, and kubectl agrees with what the slides claim', async () => {
  const { cluster, model } = await Watched.boot({ cloud: true });
  const shop = () => cluster.type('kubectl get pods -l app=shop');
  const claims: Record<string, () => Promise<void>> = {
    'You declare': async () => expect((await shop()).match(/1\/1 +Running/g)).toHaveLength(3),
    'Now a worker': async () => expect(await cluster.type('kubectl get nodes')).not.toContain('NotReady'),
    'The node lifecycle': async () => expect(await cluster.type('kubectl get nodes')).toContain('NotReady'),
    'The EndpointSlice': async () =>
      expect(await cluster.type('kubectl get endpointslices -o yaml')).toContain('ready: false'),
    'The taint eviction': async () => expect(await shop()).toContain('Terminating'),
  };
  cluster.input(inputs.file('tour.yaml', MANIFEST));
  const views = new Set();
  let checked = 0;
  for (const [index, stop] of STOPS.entries()) {
    const command = stop.command?.(model);
    if (command) expect(stop.slide(model), `stop ${index + 1} needs its command`).toBeUndefined();
    if (command?.startsWith('fault ')) cluster.fault(command.slice('fault '.length));
    else if (command) await cluster.type(command);
    for (let waited = 0; waited < 120 && !stop.slide(model); waited++) await cluster.runFor(SECOND);
    const { title, inside, lit } = stop.slide(model) ?? expect.fail(`stop ${index + 1} is never reached`);
    if (inside) views.add(inside.view);
    else expect(lit?.actors.length, title).toBeGreaterThan(0);
    for (const [start, check] of Object.entries(claims))
      if (title.startsWith(start)) await check().then(() => checked++);
  }
  expect([views.size, checked]).toEqual([6, 5]);
});
