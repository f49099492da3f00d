import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';
import { runTranscript } from '../../lib/datadriven.ts';
import { SECOND } from '../../lib/time.ts';
import { SHOP } from './shop.testing.ts';

it('takes releases through their whole life', async () => {
  const cluster = new Cluster({ seed: 6, topology: { controlPlanes: 1, workers: 1 } });
  await cluster.boot();
  await cluster.runFor(5 * SECOND);
  for (const [path, text] of Object.entries(SHOP)) await cluster.save(path, text);
  const differences = await runTranscript(join(import.meta.dirname, 'releases.txt'), async (command, words) => {
    if (command === 'interrupt') await cluster.type(words.join(' '), SECOND);
    else await cluster.type([command, ...words].join(' '));
    const output = cluster.view.sessions.get(1)?.text ?? '';
    return output.replace(/\d\d:\d\d:\d\d/g, 'hh:mm:ss').replace(/ +$/gm, '');
  });
  expect(differences).toEqual([]);
});
