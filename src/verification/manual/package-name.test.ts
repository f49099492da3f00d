// The package isn't in the npm registry, so a command that looks its name up there could run someone else's code.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ALL_FILES, DOCS, readPage } from './pages.testing.ts';

const BY_NAME = /\b(?:npx|bunx|dlx|npm (?:exec|x|i|install|add))(?:\s+-[\w-]*)*[\s=]+kubarium(?![\w/-])/;

it('never tells users to run or install the package by its name alone', () => {
  const sources = ['../src/bin', '../src/ui', '../src/course', '../src/gateway', '../scripts'].flatMap((folder) =>
    readdirSync(join(DOCS, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.(?:tsx?|mjs|md)$/.test(name))
      .map((name) => join(folder, name)),
  );
  expect([...ALL_FILES, ...sources].filter((file) => BY_NAME.test(readPage(file)))).toEqual([]);
});
