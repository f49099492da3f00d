import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from '../../cluster/cluster.ts';
import { TAB_HINT } from './parity.testing.ts';

const recorded = readFileSync(new URL('local-recorded.txt', import.meta.url), 'utf8')
  .split(/^\$ /m)
  .slice(1)
  .map((part) => ({ line: part.slice(0, part.indexOf('\n')), answer: part.slice(part.indexOf('\n') + 1).trimEnd() }));

describe('paths, YAML and kustomize on the laptop', () => {
  const cluster = new Cluster({ seed: 1, topology: { controlPlanes: 1, workers: 0 } });
  beforeAll(() => cluster.boot(), 60_000);

  it.each(recorded)('$line', async ({ line, answer }) => {
    expect((await cluster.type(line)).replace(TAB_HINT, '').trimEnd()).toBe(answer);
  });

  it.each(['kustomize localize', 'kustomize edit fix --vars', 'kubectl version --client --profile=cpu'])(
    'names what it lacks: %s',
    async (line) => expect(await cluster.type(line)).toContain('Kubarium does not simulate'),
  );

  it('copies into the folders of a machine', async () => {
    await cluster.type('echo hello > note; scp note cp-1:/etc; scp note cp-1:~/other; scp cp-1:~/other .');
    expect(await cluster.type('ssh cp-1 cat /etc/note /root/other; cat other')).toBe('hello\n'.repeat(3));
  });
});
