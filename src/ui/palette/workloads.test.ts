import { expect, test } from 'vitest';
import { PREFIX } from '../../observe/store/stored.ts';
import type { StoredObject } from '../../observe/model/world.ts';
import { commandsOf, WORKLOADS } from './workloads.ts';

const having = (...keys: readonly string[]) => ({
  objects: new Map(
    keys.map((key): [string, StoredObject] => [
      key,
      { key, value: '{}', revision: 1, createRevision: 1, version: 1, at: 0, createdAt: 0 },
    ]),
  ),
});

test('a sample workload takes a free name and keeps its image', () => {
  const taken = having(
    `${PREFIX.deployments}default/web`,
    `${PREFIX.services}default/web-2`,
    `${PREFIX.services}default/redis`,
    `${PREFIX.pods}default/shell`,
    `${PREFIX.deployments}other/crash`,
  );
  const commands = WORKLOADS.flatMap((workload) => commandsOf(workload, taken));
  const names = commands.map((command) => /(\S+) --/.exec(command)?.[1]);
  expect(names).toEqual(['web-3', 'web-3', 'redis-2', 'redis-2', 'shell-2', 'crash']);
  expect(commands[2]).toContain('--image=redis ');
  for (const workload of WORKLOADS) expect(commandsOf(workload, having())).toEqual(workload.commands);
});
