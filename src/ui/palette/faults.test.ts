import { describe, expect, it } from 'vitest';
import { faults } from '../../sim/faults/index.ts';
import { FAULTS } from '../selectors/fault-kinds.ts';
import { createWorld } from '../../observe/model/world.ts';
import { completeLine } from '../terminal/complete.ts';

describe('the faults', () => {
  it('are all in the palette except power-on, each with its own label', () => {
    const all = faults.map(({ name }) => name).filter((name) => name !== 'power-on');
    expect(FAULTS.map(({ name }) => name).sort()).toEqual(all);
    expect(FAULTS.filter(({ common }) => common)).toHaveLength(3);
    expect(new Set(FAULTS.map(({ label }) => label)).size).toBe(FAULTS.length);
    expect(FAULTS.filter(({ described, icon }) => described.onMap.icon !== icon)).toEqual([]);
  });

  it('are all in the completion', () => {
    const world = createWorld();
    for (const { name } of faults) expect(completeLine(`fault ${name}`, world).choices, name).toContain(name);
  });
});
