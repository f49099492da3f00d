import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize, relative as nativeRelative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

const relative = (from: string, to: string): string => nativeRelative(from, to).replaceAll('\\', '/');

const BASE = ['lib', 'sim', 'api', 'client', 'unix'];
/** Commands are no programs: they run in the process of a shell, on the laptop, on a machine or in a container. */
const COMMANDS = ['cli/crictl', 'cli/etcdctl', 'cli/kubectl', 'cli/openssl', 'cli/ssh', 'cli/text'];
const PROGRAMS = ['control-plane/*', 'node/*', 'addons/*', 'infrastructure/*', 'cli/*', 'os', 'images'];
const READERS = ['observe', 'recording', 'proof', 'explain'];

/** No simulated program may import the faults. */
const USE_FAULTS = ['cluster', ...READERS, 'builder', 'course', 'drill', 'library', 'verification', 'bin', 'ui'];

/** Allowed imports between folders. A folder may always import itself, and `contracts` if it may import `sim`. */
const mayImport: Readonly<Record<string, readonly string[]>> = {
  lib: [],
  sim: ['lib'],
  contracts: ['lib', 'sim'],
  faults: ['lib', 'sim', 'api'],
  api: ['lib'],
  client: ['lib', 'sim', 'api'],
  unix: ['lib', 'sim'],
  oci: ['lib', 'sim', 'api', 'unix'],
  'control-plane/*': ['lib', 'sim', 'api', 'client'],
  'node/*': ['lib', 'sim', 'api', 'client', 'unix', 'oci'],
  // A light node is a kubelet without a runtime, and shares its rules.
  'node/light': ['lib', 'sim', 'api', 'client', 'node/kubelet', 'node/runtime'],
  'infrastructure/*': ['lib', 'sim', 'api', 'client', 'unix', 'oci'],
  // The registry serves the images.
  'infrastructure/registry': [...BASE, 'oci', 'images'],
  'addons/*': ['lib', 'sim', 'api', 'client'],
  'addons/kubeadm': ['lib', 'sim', 'api', 'client', 'kubeadm'],
  'cli/terminal': [...BASE, ...COMMANDS, 'cli/tools'],
  'cli/tools': [...BASE, ...COMMANDS, 'cli/helm'],
  // Helm reaches the cluster with kubectl's client, as upstream's does.
  'cli/helm': [...BASE, 'cli/kubectl', 'cli/text'],
  'cli/*': ['lib', 'sim', 'api', 'client', 'unix', 'cli/text'],
  kubeadm: ['lib', 'sim', 'api', 'client'],
  os: [...BASE, ...COMMANDS, 'cli/tools', 'kubeadm'],
  images: [...BASE, ...COMMANDS, 'oci', 'os'],
  observe: ['lib', 'sim', 'api', 'cli/terminal'],
  cluster: [...BASE, ...PROGRAMS, 'oci', 'kubeadm', 'observe'],
  builder: ['lib', 'sim', 'api', 'observe', 'cluster'],
  recording: ['lib', 'sim', 'api', 'observe', 'cluster'],
  proof: ['lib', 'sim', 'api', 'observe', 'cluster', 'cli/terminal'],
  explain: ['lib', 'sim', 'api', 'observe', 'proof'],
  snapshot: ['lib', 'sim', 'api', 'client', 'observe', 'cli/kubectl'],
  course: ['lib', 'sim', 'api', 'cluster', ...READERS, 'snapshot', 'drill', 'cli/terminal'],
  drill: [
    ...BASE,
    'oci',
    'images',
    'cluster',
    ...READERS,
    'snapshot',
    'cli/helm',
    'cli/kubectl',
    'cli/terminal',
    'cli/text',
  ],
  gateway: [...BASE, 'observe', 'cluster', 'recording'],
  class: ['lib', 'sim', 'api', 'cluster', 'recording', 'gateway'],
  library: [
    'lib',
    'sim',
    'api',
    'observe',
    'cluster',
    'recording',
    'proof',
    'explain',
    'snapshot',
    'drill',
    'gateway',
    'cli/helm',
    'cli/kubectl',
  ],
  verification: [...BASE, ...PROGRAMS, 'kubeadm', 'cluster', ...READERS, 'snapshot', 'course', 'drill', 'gateway'],
  bin: [
    'lib',
    'sim',
    'api',
    'client',
    'control-plane/*',
    'cli/*',
    'cluster',
    ...READERS,
    'course',
    'snapshot',
    'drill',
    'gateway',
    'class',
    'library',
    'verification',
  ],
  // The page reads the terminal's messages and sample manifests, which are data, and renders charts for the editor's preview.
  ui: [
    'lib',
    'sim',
    'api',
    'client',
    'cluster',
    ...READERS,
    'builder',
    'course',
    'snapshot',
    'drill',
    'class',
    'cli/helm',
    'cli/kubectl',
    'cli/terminal',
    'cli/tools',
  ],
};

/** The folders of `ui/`, from the lowest to the highest. `ui/README.md` explains them. */
const PAGE_FOLDERS = `base stores selectors session widgets commands
  share saved-work files snapshot help glossary editor terminal drill examples monkey mystery palette builder follow pile machines apps calls dashboard space-time records timeline charts browser etcd-log
  proof branches aftermath headline rest inside why inspector lessons experiment what-if tour homework lab-start exam scorm single-file class frame embed`.split(
  /\s+/,
);

const banned: readonly (readonly [RegExp, string])[] = [
  [/\bMath\.random\b|\bcrypto\.(randomUUID|getRandomValues|subtle)\b/, 'env.random'],
  [/\bDate\.now\b|\bnew Date\b|\bperformance\.now\b/, 'env.now() and lib/time'],
  [/\b(setTimeout|setInterval|setImmediate|queueMicrotask)\b/, 'env.after() or env.spawn()'],
  [/(?<![.#])\bfetch\(|\bWebSocket\b|\bXMLHttpRequest\b/, 'the simulated network'],
  [/\.localeCompare\(|\btoLocale\w+\(|\bIntl\./, 'compareStrings from lib/order'],
  [
    /\bMath\.(sin|cos|tan|asin|acos|atan2?|sinh|cosh|tanh|exp|expm1|log|log2|log10|log1p|pow|cbrt|hypot)\b|[\w)\]] \*\* /,
    'integers: these differ between engines',
  ],
];
/** Code that needs the wall clock: the hub's pacing, and placements with real workers. */
const wallClock = /^sim\/(pacing|placement\/|session|hub|poison|worker-main|quiescence)/;

/** Code that runs inside QuickJS. Its clock and random numbers are virtual, and its patterns count steps. */
const guest = /^images\/languages\/node\/guest\//;

const src = dirname(fileURLToPath(import.meta.url));

function sources(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return sources(path);
    return /\.tsx?$/.test(entry.name) ? [path] : [];
  });
}

const groups = new Set(['control-plane', 'node', 'addons', 'infrastructure', 'cli']);
function layer(path: string): string {
  const [first = '', second = ''] = path.split('/');
  return groups.has(first) ? `${first}/${second}` : first;
}
const rule = (name: string) => (name.includes('/') ? `${name.split('/')[0] ?? ''}/*` : name);

function importErrors(path: string, text: string): string[] {
  const from = layer(relative(src, path));
  const errors: string[] = [];
  for (const match of text.matchAll(/(?:from|import)\s*\(?'(\.[^']+)'/g)) {
    const to = layer(relative(src, normalize(join(dirname(path), match[1] ?? ''))));
    const allowed = mayImport[from] ?? mayImport[rule(from)] ?? [];
    if (to === from || allowed.includes(to) || allowed.includes(rule(to))) continue;
    if (to === 'contracts' && allowed.includes('sim')) continue;
    if (to === 'faults' && (USE_FAULTS.includes(from) || match[1]?.endsWith('.testing.ts'))) continue;
    // Helpers of tests may boot a cluster and build the page's model, as tests may.
    if (path.endsWith('.testing.ts') && [...READERS, 'builder'].includes(from)) continue;
    errors.push(`${relative(src, path)}: ${from} must not import ${to} (${match[1] ?? ''})`);
  }
  return errors;
}

/** A file's static imports, also those of types. */
function staticImports(path: string, text: string): readonly string[] {
  return [...text.matchAll(/^(?:import|export)\s[^;]*?\bfrom '(\.[^']+)';/gm)].map(([, to = '']) =>
    normalize(join(dirname(path), to)),
  );
}

function pageOrderErrors(path: string, text: string): string[] {
  const folderOf = (file: string): string | undefined => /^ui\/([^/]+)/.exec(relative(src, file))?.[1];
  const rankOf = (file: string): number => PAGE_FOLDERS.indexOf(folderOf(file) ?? '');
  if (folderOf(path) === undefined || path.endsWith('.testing.ts')) return [];
  if (rankOf(path) < 0) return [`${relative(src, path)}: PAGE_FOLDERS lacks its folder`];
  return staticImports(path, text)
    .filter((to) => rankOf(to) > rankOf(path))
    .map((to) => `${relative(src, path)} must not import ${relative(src, to)}, whose folder is higher`);
}

/** Groups of files that import each other in a circle. */
function importCycles(texts: readonly (readonly [string, string])[]): readonly string[] {
  const left = new Map(texts.map(([path, text]) => [path, staticImports(path, text)]));
  // A file whose imports are all done is not part of a cycle.
  for (let size = -1; size !== left.size;) {
    size = left.size;
    for (const [path, to] of left) if (!to.some((other) => left.has(other))) left.delete(path);
  }
  // Nor is a file that no remaining file imports.
  for (let size = -1; size !== left.size;) {
    size = left.size;
    const imported = new Set([...left.values()].flat());
    for (const path of left.keys()) if (!imported.has(path)) left.delete(path);
  }
  return [...left.keys()].map((path) => relative(src, path));
}

const withoutComments = (text: string) => text.replace(/\/\*[\s\S]*?\*\//g, '').replace(/(^|\s)\/\/.*$/gm, '');

function bannedErrors(path: string, text: string): string[] {
  const place = relative(src, path);
  if (
    /^(ui|gateway|class\/relay|library|bin)\//.test(place) ||
    wallClock.test(place) ||
    place === 'lib/stopped-clock.ts'
  )
    return [];
  if (guest.test(place)) return [];
  return withoutComments(text)
    .split('\n')
    .flatMap((line) => {
      const code = line.replace(
        /'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`(?:[^`\\]|\\.)*`|\/(?![/*\s])(?:[^/\\\n]|\\.)+\/[gimsuy]*/g,
        "''",
      );
      return banned
        .filter(([pattern]) => pattern.test(code))
        .map(([, instead]) => `${place}: ${line.trim()}: use ${instead}`);
    });
}

/** Files that build a regular expression from constants of their own. The browser's engine can take years for a user's pattern. */
const buildsOwnPatterns: ReadonlySet<string> = new Set([
  'api/names.ts',
  'api/validation/paths.ts',
  'lib/x509/name.ts',
  'os/kubeadm/discovery.ts',
  'os/kubeadm/token.ts',
  'client/kube-config.ts',
  'images/kubernetes/config-reload.ts',
  'images/monitoring/grafana/grafana.ts',
  'images/data/mongo/shell.ts',
  'images/data/sql/replication.ts',
  'oci/tags.ts',
  'ui/glossary/terms.ts',
  'images/data/vault/vault.ts',
]);

function patternErrors(path: string, text: string): string[] {
  const place = relative(src, path);
  if (guest.test(place)) return [];
  const isBuilt =
    /\bRegExp\(/.test(withoutComments(text)) && !buildsOwnPatterns.has(place) && !place.endsWith('.testing.ts');
  return isBuilt ? [`${place}: use regexpOf from lib/regexp or Glob from lib/glob instead of new RegExp`] : [];
}

/** Folders whose code runs inside a simulation, or sets one up. */
const simulated =
  /^(lib|sim|api|client|unix|oci|contracts|faults|kubeadm|control-plane|addons|node|infrastructure|cli|os|images|cluster)\//;
/** The session stamps the recordings that it exports. */
const exportsRecordings = /^sim\/(hub|session)\.ts$/;
/** A recording's build and format, and the marks of migrations. The import rules keep `recording/` itself out of reach. */
const runAge = /import \{[^}]*\b(BUILD|Recording|Timeline)\b|\bkubarium\/\d|\.recorded\('(streams|unmatched)'/;

function ageErrors(path: string, text: string): string[] {
  const place = relative(src, path);
  const asks = simulated.test(place) && !exportsRecordings.test(place) && runAge.test(withoutComments(text));
  return asks ? [`${place} must not ask how old a run is: add a migration to recording/migrations instead`] : [];
}

describe('the architecture', () => {
  const files = sources(src).filter((path) => !/\.test\.tsx?$/.test(path) && !path.endsWith('.gen.ts'));
  const texts = files.map((path) => [path, readFileSync(path, 'utf8')] as const);

  it('imports go one way', () => {
    expect(texts.flatMap(([path, text]) => importErrors(path, text))).toEqual([]);
  });

  it('the kernel says nothing about Kubernetes, and its files are short', () => {
    const kernel = texts.filter(([path]) => relative(src, path).startsWith('sim/'));
    const words = /\bpods?\b|[a-z]Pod|\bpod[A-Z]|kube|k8s|etcd|\braft\b|\bhelm\b|containerd|\bcri\b|\bcni\b/gi;
    expect(
      kernel.flatMap(([path, text]) => text.match(words)?.map((word) => `${relative(src, path)}: ${word}`) ?? []),
    ).toEqual([]);
    expect(kernel.filter(([, text]) => text.split('\n').length > 400).map(([path]) => relative(src, path))).toEqual([]);
  });

  it("the page's folders import only lower ones, and its README lists them in this order", () => {
    expect(texts.flatMap(([path, text]) => pageOrderErrors(path, text))).toEqual([]);
    expect(pageOrderErrors(join(src, 'ui/stores/a.ts'), "import { x } from '../machines/x.ts';")).toHaveLength(1);
    expect(pageOrderErrors(join(src, 'ui/unknown/a.ts'), '')).toHaveLength(1);
    const rows = readFileSync(join(src, 'ui/README.md'), 'utf8').matchAll(/^\| `([\w-]+)\/`/gm);
    expect([...rows].map(([, folder]) => folder)).toEqual(PAGE_FOLDERS);
  });

  it('no files import each other in a circle, not even their types', () => {
    expect(importCycles(texts)).toEqual([]);
  });

  it('nothing below the page uses the wall clock, random numbers or the real network', () => {
    expect(
      texts.filter(([path]) => !/\/main\.ts$/.test(path)).flatMap(([path, text]) => bannedErrors(path, text)),
    ).toEqual([]);
  });

  it('no simulated program can ask how old a run is', () => {
    expect(texts.flatMap(([path, text]) => ageErrors(path, text))).toEqual([]);
    const kubelet = join(src, 'node/kubelet/a.ts');
    expect(ageErrors(kubelet, "import { BUILD } from '../../sim/build.ts';")).toHaveLength(1);
    expect(ageErrors(kubelet, "if (format === 'kubarium/1') return;")).toHaveLength(1);
    const readers = Object.keys(mayImport).filter((folder) => mayImport[folder]?.includes('recording'));
    expect(readers.filter((folder) => simulated.test(`${folder}/`))).toEqual([]);
  });

  it("gives no user's pattern to the browser's engine", () => {
    expect(texts.flatMap(([path, text]) => patternErrors(path, text))).toEqual([]);
    expect(patternErrors(join(src, 'unix/a.ts'), 'const pattern = new RegExp(task.argv[1]);')).toHaveLength(1);
  });

  it('has no default exports, enums or escapes from the type system', () => {
    const patterns: readonly RegExp[] = [
      /^export default /m,
      // In the single file, WebKit's workers copy their imports.
      /^export let /m,
      /^\s*(export )?(const )?enum /m,
      /\bas any\b|: any\b/,
      /@ts-(ignore|nocheck)/,
    ];
    const errors = texts.flatMap(([path, text]) =>
      patterns
        .filter((pattern) => pattern.test(withoutComments(text)))
        .map((pattern) => `${relative(src, path)}: ${pattern.source}`),
    );
    expect(errors).toEqual([]);
  });

  it('the checks detect violations', () => {
    const circle = importCycles([
      [join(src, 'a.ts'), "import { b } from './b.ts';"],
      [join(src, 'b.ts'), "import {\n  type X,\n  a,\n} from './a.ts';"],
      [join(src, 'c.ts'), "import { type D } from './d.ts';\nimport { a } from './a.ts';"],
      [join(src, 'd.ts'), "import type { C } from './c.ts';"],
      [join(src, 'e.ts'), "import { c } from './c.ts';"],
    ]);
    expect(circle).toEqual(['a.ts', 'b.ts', 'c.ts', 'd.ts']);
    expect(importErrors(join(src, 'lib/heap.ts'), "import { x } from '../sim/env.ts';")).toHaveLength(1);
    expect(
      importErrors(join(src, 'node/kubelet/a.ts'), "import { x } from '../../control-plane/etcd/x.ts';"),
    ).toHaveLength(1);
    expect(bannedErrors(join(src, 'node/kubelet/a.ts'), 'const t = Date.now();')).toHaveLength(1);
    expect(bannedErrors(join(src, 'node/kubelet/a.ts'), "// Date.now() is banned\nconst t = 'Date.now';")).toEqual([]);
  });
});
