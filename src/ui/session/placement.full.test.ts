import { afterEach, expect, it, vi } from 'vitest';
import { optionsOf } from './options.ts';
import { chooseThreads } from './threads.ts';

const COMPUTER = { userAgent: 'X11; Linux', hardwareConcurrency: 2, deviceMemory: 8 };

afterEach(() => {
  vi.unstubAllGlobals();
  chooseThreads('automatic');
});

it.each([
  [{}, {}, 'automatic', 'workers'],
  [{}, { hardwareConcurrency: 1 }, 'automatic', 'in-thread'],
  [{}, { deviceMemory: 4 }, 'automatic', 'in-thread'],
  [{}, { userAgent: 'iPhone' }, 'automatic', 'in-thread'],
  [{}, { userAgent: 'iPhone' }, 'workers', 'workers'],
  [{}, {}, 'one', 'in-thread'],
  [{ workers: 41 }, {}, 'automatic', 'workers'],
  [{ workers: 42 }, {}, 'automatic', 'pool'],
  [{ workers: 1_000 }, {}, 'automatic', 'pool'],
  [{ workers: 42 }, { deviceMemory: 2 }, 'automatic', 'in-thread'],
] as const)('the placement for %j on %j with the choice %s is %s', (topology, device, choice, placement) => {
  vi.stubGlobal('navigator', { ...COMPUTER, ...device });
  chooseThreads(choice);
  expect(optionsOf(1, { cloud: false, ...topology }, false).placement).toBe(placement);
});
