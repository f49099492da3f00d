// Runs the program's modules: CommonJS, JSON and ES modules.
import type { Program } from '../protocol.ts';
import { console } from './console.ts';
import { engine, host, nodeError, stringify } from './host.ts';
import { api as path } from './modules/path.ts';
import { builtIns, formatOf, readJsonFile, resolveModule } from './resolve.ts';
import { forgetRejections } from './ticks.ts';
import { checkString, defineHidden, isObject } from './values.ts';

interface Module {
  readonly id: string;
  readonly path: string;
  readonly filename: string;
  readonly parent: Module | null | undefined;
  exports: unknown;
  loaded: boolean;
}

/** ES modules that wrap other modules find `load` under this global. */
const LOAD = Symbol.for('kubarium.load');
const MODULE_SYNTAX = /^\s*(?:import\s*[\w{*'"]|export\s)|\bimport\.meta\b|\bawait\b/m;

const cache: Record<string, Module | undefined> = Object.create(null);
let main: Module | undefined;
/** The texts of the program's files, for the report of an error. */
export const sources = new Map<string, string>();

function sourceOf(file: string): string {
  const source =
    sources.get(file) ??
    host
      .readFile(file)
      .replace(/^\ufeff/, '')
      .replace(/^#!/, '//');
  sources.set(file, source);
  return source;
}

/** The text before the first line of a CommonJS file. */
export const WRAPPER = '(function (exports, require, module, __filename, __dirname) {';
export const wrapped = new Set<string>();

/** If a bracket stays open, QuickJS blames the line that ends the wrapper. */
function withoutWrapper(error: SyntaxError, file: string): SyntaxError {
  const lines = sourceOf(file).split('\n').length;
  if (error.stack?.includes(`${file}:${lines + 1}:`) !== true) return error;
  return Object.assign(new SyntaxError('Unexpected end of input'), { stack: `    at ${file}:${lines}\n` });
}

/** The function of a CommonJS file. Undefined: the file is an ES module. */
function compile(file: string): unknown {
  const format = formatOf(file);
  if (format === 'module') return undefined;
  try {
    wrapped.add(file);
    return engine.evaluate(`${WRAPPER}${sourceOf(file)}\n})`, file, 'script');
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    if (format !== undefined || !MODULE_SYNTAX.test(sourceOf(file))) throw withoutWrapper(error, file);
    wrapped.delete(file);
    return undefined;
  }
}

let imports = 0;
let unresolved: unknown;

/** Returns `{ namespace }`, or a promise if the module awaits at its top level. */
function importFile(file: string): unknown {
  try {
    return engine.evaluate(`export * as namespace from ${stringify(file)};`, `node:internal/${imports++}`, 'module');
  } catch (error) {
    forgetRejections(error);
    throw error;
  }
}

function requireFrom(file: string) {
  const resolve = (name: string): string => (checkString('id', name), resolveModule(name, file, 'require'));
  return Object.assign((name: string): unknown => load(resolve(name), cache[file] ?? moduleFor(file)), {
    resolve,
    cache,
    main,
  });
}

const moduleFor = (file: string, id = file, parent?: Module | null): Module => ({
  id,
  parent,
  path: path.dirname(file),
  exports: {},
  filename: file,
  loaded: false,
});

function run(module: Module, compiled: unknown): void {
  const { filename: file, exports } = module;
  if (typeof compiled === 'function') compiled.call(exports, exports, requireFrom(file), module, file, module.path);
  else {
    const imported = importFile(file);
    if (imported instanceof Promise || !isObject(imported))
      throw nodeError(Error, 'ERR_REQUIRE_ASYNC_MODULE', `require() cannot load ${file}, which has a top-level await`);
    module.exports = imported['namespace'];
  }
}

/** `name`: a result of `resolveModule`. */
function load(name: string, parent?: Module): unknown {
  if (!name.startsWith('/')) return engine.require(`modules/${name.replace(':', '/')}`)['api'];
  if (cache[name] !== undefined) return cache[name].exports;
  const module = (cache[name] = moduleFor(name, name, parent));
  try {
    sources.delete(name);
    if (name.endsWith('.json')) module.exports = readJsonFile(name);
    else run(module, compile(name));
    module.loaded = true;
    return module.exports;
  } finally {
    if (!module.loaded) delete cache[name];
  }
}

/** QuickJS gives `import.meta` no fields. */
function withMeta(source: string, file: string): string {
  const meta = { url: `file://${encodeURI(file)}`, filename: file, dirname: path.dirname(file) };
  return source.includes('import.meta') ? `Object.assign(import.meta, ${stringify(meta)});${source}` : source;
}

/** The library loses an error of this function. So `moduleSource` throws it, which QuickJS calls next. */
export function resolveImport(from: string, name: string): string {
  try {
    return resolveModule(name, from, 'import');
  } catch (error) {
    unresolved = error;
    return '';
  }
}

/** The text of the ES module for a result of `resolveModule`. Other modules run now, because their exports need names. */
export function moduleSource(name: string): string {
  if (name === '') throw unresolved;
  const isJson = name.endsWith('.json');
  if (name.startsWith('/') && !isJson && compile(name) === undefined) return withMeta(sourceOf(name), name);
  const value = load(name);
  const keys = isJson || Object(value) !== value ? [] : Object.keys(Object(value)).filter((key) => key !== 'default');
  const named = keys.map((key, i) => `const _${i} = value[${stringify(key)}]; export { _${i} as ${stringify(key)} };`);
  const loaded = `globalThis[Symbol.for(${stringify(LOAD.description)})](${stringify(name)})`;
  return `const value = ${loaded}; export default value; ${named.join(' ')}`;
}

export function defineLazy(name: string, get: () => unknown): void {
  const set = (value: unknown): void => defineHidden(globalThis, name, value);
  Object.defineProperty(globalThis, name, {
    configurable: true,
    set,
    get: () => (set(get()), Reflect.get(globalThis, name)),
  });
}

function runSource({ source, name, prints, isModule }: Extract<Program, { source: string }>): unknown {
  const file = path.resolve(name);
  sources.set(name, source);
  const asModule = (): unknown => engine.evaluate(withMeta(source, file), name, 'module');
  // A program on the command line has the built-in modules as globals.
  for (const one of builtIns)
    if (/^\w+$/.test(one) && (one === 'crypto' || !(one in globalThis))) defineLazy(one, () => load(one));
  if (isModule) return asModule();
  try {
    engine.evaluate(`(function () {${source.replace(/^#!/, '//')}\n})`, name, 'script');
  } catch (error) {
    if (error instanceof SyntaxError && MODULE_SYNTAX.test(source)) return asModule();
  }
  const module = moduleFor(file, name);
  const locals = { module, exports: module.exports, require: requireFrom(file), __filename: name, __dirname: '.' };
  for (const [key, value] of Object.entries(locals)) defineHidden(globalThis, key, value);
  const value = engine.evaluate(source, name, 'script');
  if (prints) console.log(value);
  return undefined;
}

/** Returns a promise if the program is an ES module that still waits. */
export function runMain(program: Program): unknown {
  defineHidden(globalThis, LOAD, load);
  if ('source' in program) return runSource(program);
  const file = resolveModule(program.file, '/', 'require');
  if (file.endsWith('.json')) return void load(file);
  const compiled = compile(file);
  if (compiled === undefined) return importFile(file);
  main = cache[file] = moduleFor(file, '.', null);
  run(main, compiled);
  main.loaded = true;
  return undefined;
}
