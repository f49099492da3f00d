import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ALL_FILES, DOCS, readPage } from './pages.testing.ts';

const { version }: { version: string } = JSON.parse(readPage('../package.json'));

const BY_NAME = /\b(?:npx|bunx|dlx|npm (?:exec|x|i|install|add))(?:\s+-[\w-]*)*[\s=]+kubarium(?![\w/-])/;

// The package isn't in the npm registry, so a command that looks its name up there could run someone else's code.
it('never tells users to run or install the package by its name alone', () => {
  const sources = ['../src/bin', '../src/ui', '../src/course', '../src/gateway', '../scripts'].flatMap((folder) =>
    readdirSync(join(DOCS, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.(?:tsx?|mjs|md)$/.test(name))
      .map((name) => join(folder, name)),
  );
  expect([...ALL_FILES, ...sources].filter((file) => BY_NAME.test(readPage(file)))).toEqual([]);
});

it("has the version of the changelog's newest release, or the next one with -dev", () => {
  const changelog = readPage('../CHANGELOG.md');
  const [major = 0, minor = 0, patch = 0] = /^## (\d+)\.(\d+)\.(\d+)$/m.exec(changelog)?.slice(1).map(Number) ?? [];
  const next = [`${major}.${minor}.${patch + 1}`, `${major}.${minor + 1}.0`, `${major + 1}.0.0`];
  const allowed = next.map((release) => `${release}-dev`);
  // A build with unreleased changes is no longer the release.
  if (!/^## Unreleased$/m.test(changelog)) allowed.push(`${major}.${minor}.${patch}`);
  expect(allowed, 'see "Releases" in docs/design/tools.md').toContain(version);
  expect(JSON.parse(readPage('../package-lock.json'))).toMatchObject({ version, packages: { '': { version } } });
});

it('tells users to install the file that `npm pack` makes', () => {
  const pages = ALL_FILES.filter((file) => file !== '../CHANGELOG.md');
  const names = pages.flatMap((file) => readPage(file).match(/kubarium-\d\S*\.tgz/g) ?? []);
  expect([...new Set(names)]).toEqual([`kubarium-${version}.tgz`]);
});
