// Fails if a module exports a value or a type that nothing uses.
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, it } from 'vitest';

type Sources = ReadonlyMap<string, string>;

const DECLARATION = /^export (?:abstract |async )?(?:class|const|function\*?|interface|type) ([\w$]+)/gm;
const EXEMPT = [
  // Users import the library.
  /^src\/library\/(?:index|types)\.ts$/,
  // A generator writes everything that its input has.
  /\.gen\.ts$/,
  // These are loaded as whole modules, without naming their exports.
  /^src\/api\/kinds\/[^/]+\/definition\.ts$/,
  /^src\/images\/languages\/node\/guest\//,
  /^src\/(?:bin\/start|control-plane\/kube-apiserver\/yaml)\.ts$/,
];

const wordsIn = (text: string): string[] => text.replace(/\/\*\*[^]*?\*\/|^\s*\/\/.*$/gm, '').match(/[\w$]+/g) ?? [];

function pathsIn(file: string, text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].map(([, path = '']) => posix.join(posix.dirname(file), path));
}

/** An export counts as used if its own file repeats its name, or if a file that imports the module contains the name. */
function unusedExports(sources: Sources): string[] {
  const words = new Map([...sources].map(([file, text]) => [file, new Set(wordsIn(text))]));
  const importers = new Map([...sources.keys()].map((file) => [file, new Set<string>()]));
  const addImporter = (importer: string, module: string): void => {
    importers.get(module)?.add(importer);
    for (const part of pathsIn(module, sources.get(module) ?? '', /^export \*.* from '(\.[^']+)'/gm))
      addImporter(importer, part);
  };
  for (const [file, text] of sources)
    for (const module of pathsIn(file, text, /'(\.[^'\n]+\.tsx?)'/g)) addImporter(file, module);

  return [...sources].flatMap(([file, text]) => {
    if (EXEMPT.some((pattern) => pattern.test(file))) return [];
    const own = wordsIn(text);
    return [...text.matchAll(DECLARATION)]
      .map(([, name = '']) => name)
      .filter((name) => own.indexOf(name) === own.lastIndexOf(name))
      .filter((name) => ![...(importers.get(file) ?? [])].some((importer) => words.get(importer)?.has(name)))
      .map((name) => `${file}: ${name}`);
  });
}

it('every export is used', () => {
  const files = ['src', 'workers', 'e2e', 'scripts']
    .flatMap((folder) => readdirSync(folder, { recursive: true }).map((path) => `${folder}/${String(path)}`))
    .map((path) => path.replaceAll('\\', '/'))
    .concat('vite.config.ts', 'playwright.config.ts')
    .filter((path) => /(?<!\.d)\.(?:tsx?|mjs)$/.test(path));
  const unused = unusedExports(new Map(files.map((path) => [path, readFileSync(path, 'utf8')])));
  expect(unused.filter((entry) => entry.startsWith('src/'))).toEqual([]);
});

it('finds an export whose name only a comment or an unrelated file has', () => {
  const sources = {
    'src/a.ts': 'export const used = 1;\n// Not dead.\nexport function dead() {}\nexport type Own = 1;\nlet x: Own;',
    'src/index.ts': "export * from './a.ts';",
    'src/b.ts': "const { used } = await import('./index.ts');",
    'src/c.ts': 'const dead = 1;',
  };
  expect(unusedExports(new Map(Object.entries(sources)))).toEqual(['src/a.ts: dead']);
});
