import { expect, it } from 'vitest';
import { BRANCH_COMMANDS } from '../branches/branch-commands.ts';
import { keyOf } from '../commands/keyboard.ts';
import { FAULTS } from '../selectors/fault-kinds.ts';
import { PAGE_COMMANDS } from './page-commands.ts';

const ALL = [...PAGE_COMMANDS, ...BRANCH_COMMANDS];
const repeated = (texts: readonly string[]) => texts.filter((text, i) => texts.indexOf(text) !== i);
const NONE = { code: '', ctrlKey: false, metaKey: false, altKey: false, shiftKey: false };

it('gives no key and no name to two commands', () => {
  expect(repeated(ALL.flatMap(({ key }) => key ?? []))).toEqual([]);
  expect(repeated(ALL.map(({ name }) => name))).toEqual([]);
  expect(ALL.filter(({ letter }) => letter === 'arms')).toHaveLength(FAULTS.length);
});

it.each([
  [{ key: 'g' }, 'G'],
  [{ key: 'G', shiftKey: true }, 'G'],
  [{ key: '?', shiftKey: true }, '?'],
  [{ key: ' ' }, 'Space'],
  [{ key: 'z', metaKey: true }, 'Control+Z'],
  // A Russian and a German keyboard.
  [{ key: 'я', code: 'KeyZ', ctrlKey: true }, 'Control+Z'],
  [{ key: 'y', code: 'KeyZ', ctrlKey: true }, 'Control+Y'],
  [{ key: 'Z', ctrlKey: true, shiftKey: true }, undefined],
  [{ key: 'g', altKey: true }, undefined],
])('reads the key of %j', (event, key) => expect(keyOf({ ...NONE, ...event })).toBe(key));
