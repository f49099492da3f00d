import { describe, expect, it } from 'vitest';
import { faults } from '../../faults/index.ts';
import { FAULTS } from '../selectors/fault-kinds.ts';
import { createWorld } from '../../observe/model/world.ts';
import { completeLine } from '../terminal/complete.ts';
import { faultSections } from './fault-menu.ts';

describe('the faults', () => {
  it('are all in the palette with Drain, except power-on, each with its own label', () => {
    const all = faults.map(({ name }) => name).filter((name) => name !== 'power-on');
    expect(FAULTS.map(({ name }) => name).sort()).toEqual([...all, 'drain'].sort());
    expect(FAULTS.filter(({ common }) => common)).toHaveLength(3);
    expect(new Set(FAULTS.map(({ label }) => label)).size).toBe(FAULTS.length);
    expect(FAULTS.filter(({ described, icon }) => described.onMap.icon !== icon)).toEqual([]);
  });

  it.each([
    ['apps', 'Traffic of Pods and Services'],
    ['machines', 'Machines'],
  ] as const)('are each in the menu of %s once, with a line of description', (mode, first) => {
    const sections = faultSections(mode, () => false);
    const entries = sections.flatMap(({ commands }) => commands);
    expect(sections[0]?.heading).toBe(first);
    expect(entries.map(({ label }) => label).sort()).toEqual(FAULTS.map(({ label }) => label).sort());
    for (const { description } of entries) expect(description).toMatch(/^[A-Z].{10,45}$/);
  });

  it('are all in the completion', () => {
    const world = createWorld();
    for (const { name } of faults) expect(completeLine(`fault ${name}`, world).choices, name).toContain(name);
  });
});
