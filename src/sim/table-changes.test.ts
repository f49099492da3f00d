import { describe, expect, it } from 'vitest';
import { MILLISECOND, type Program, type Rule, type TableChanges } from './env.ts';
import { changesText } from './table-changes.ts';
import { createSim } from './testing.ts';

const COUNT: Rule = { comment: 'say "hi"', target: { kind: 'none' } };
const OTHER: Rule = { target: { kind: 'accept' } };
const WRITE: TableChanges = { filter: { OUTPUT: { policy: 'ACCEPT', rules: [COUNT] } } };

it('encodes changes as JSON.stringify does', () => {
  const changes = { ...WRITE, nat: { 'a"b': null, 7: { first: [COUNT] } }, mangle: {} };
  expect(changesText(changes)).toBe(JSON.stringify(changes));
});

describe.each([
  ['the same thread', (changes: TableChanges) => changes],
  ['a Web Worker', (changes: TableChanges): TableChanges => JSON.parse(JSON.stringify(changes))],
])('the packet counters of rules from %s', (_, send) => {
  /** One connection leaves the machine between the first change and the others. */
  async function packets(chain: string, first: TableChanges, ...later: TableChanges[]): Promise<string> {
    const client: Program = (env) =>
      env.spawn(async () => {
        env.net.restore(send(first));
        env.connect('10.0.0.12:80', {});
        await env.sleep(10 * MILLISECOND);
        for (const changes of later) env.net.restore(send(changes));
        env.net.traffic((traffic) => env.print(String(traffic[`filter ${chain}`]?.map((rule) => rule.packets))));
      });
    const sim = createSim({ hosts: [{ name: 'a', run: { client: {} } }, { name: 'b' }], programs: { client } });
    await sim.runFor(100 * MILLISECOND);
    return sim.output('a/client');
  }

  it('survive an edit of their chain', async () => {
    expect(await packets('OUTPUT', WRITE, { filter: { OUTPUT: { edited: { rules: [OTHER, COUNT] } } } })).toBe('0,1');
  });

  it('start from zero when a flushed chain is written again', async () => {
    expect(await packets('OUTPUT', WRITE, { filter: { OUTPUT: { rules: [] } } }, WRITE)).toBe('0');
  });

  it('are separate for each chain that has the rule', async () => {
    expect(await packets('FORWARD', { filter: { OUTPUT: { first: [COUNT] }, FORWARD: { first: [COUNT] } } })).toBe('0');
  });
});
