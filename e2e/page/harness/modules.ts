// Runs the bundle of scripts/test/bundle-page.mjs with the globals of a page or a worker. Each load of a page gets new modules, so a
// reload forgets everything that isn't stored.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';

export type Scope = Record<string, unknown>;
type Evaluate = (scope: Scope) => (exports: object, require: (path: string) => unknown, module: object) => void;

const folder =
  process.env['PAGE_BUNDLE'] ??
  execFileSync(process.execPath, ['scripts/test/bundle-page.mjs'], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 2],
  }).trim();

/** Returns a function of the scope, in which `code` sees the scope's properties as its globals. */
export function compile(code: string, names: readonly string[], filename = 'evaluate'): (scope: Scope) => unknown {
  const words = new Set(code.match(/[A-Za-z_$][\w$]*/g));
  const used = names.filter((name) => words.has(name));
  return runInThisContext(`(function ({ ${used.join()} }) { return ${code}\n})`, { filename });
}

/** Compiles each file once, for scopes that have these names. */
export function createLoader(names: readonly string[]) {
  const compiled = new Map<string, Evaluate>();
  const compileFile = (path: string): Evaluate =>
    compile(`function (exports, require, module) { ${readFileSync(path, 'utf8')}\n}`, names, path) as Evaluate;

  /** Evaluates a file of the bundle. It takes the files that it requires from `modules`, and adds those that are missing. */
  function load(file: string, scope: Scope, modules: Map<string, object>): object {
    const evaluate = compiled.get(file) ?? compileFile(join(folder, file));
    compiled.set(file, evaluate);
    const exports = {};
    modules.set(file, exports);
    const require = (path: string): object => modules.get(path.slice(2)) ?? load(path.slice(2), scope, modules);
    evaluate(scope)(exports, require, { exports });
    return exports;
  }
  return load;
}
