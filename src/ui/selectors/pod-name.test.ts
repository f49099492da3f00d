import { expect, it } from 'vitest';
import { abbreviated } from './pod-name.ts';

it.each([
  ['shop-545c76889-xb9f4', 12, 'shop-…xb9f4'],
  ['shop-545c76889-xb9f4', 7, '…xb9f4'],
  ['elasticsearch-0', 7, 'elast…0'],
  ['db-0', 6, 'db-0'],
])('shows %s in %d characters as %s', (name, room, shown) => expect(abbreviated(name, room)).toBe(shown));
