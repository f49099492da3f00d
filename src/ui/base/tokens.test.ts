import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

it('gives no application a red, pink or orange colour, in either theme', () => {
  const css = readFileSync('src/ui/base/tokens.css', 'utf8');
  const colours = [...css.matchAll(/--app-\d: #(\w{6})/g)].map(([, hex = '']) => hex);
  const readsAsFailing = (hex: string): boolean => {
    const [red = 0, green = 0, blue = 0] = Buffer.from(hex, 'hex');
    // Red also leads in ochre, but with green far above blue.
    return red > Math.max(green, blue) && (green - blue) / (red - blue) < 0.65;
  };
  expect(colours).toHaveLength(18);
  expect(colours.filter(readsAsFailing)).toEqual([]);
});
