// Functions of Node that Kubarium lacks. QuickJS would only say "not a function".
import { host } from './host.ts';
import { defineHidden } from './values.ts';

const MAX_WARNINGS = 100;
const warnings = new Set<string>();

/** `names`: separated by spaces. Each function throws an error that names it. */
export function missing(owner: string, names: string, hint = ''): Readonly<Record<string, () => never>> {
  // An arrow function would fail with another message after `new`.
  const refuse = (name: string) =>
    function (): never {
      throw new Error(`Kubarium's ${owner} has no ${name}.${hint}`);
    };
  return Object.fromEntries(names.split(' ').map((name) => [name, refuse(name)]));
}

/** Says once that a value may differ from Node's. `lack` continues the word "Kubarium's". */
export function warn(lack: string): void {
  if (warnings.has(lack) || warnings.size >= MAX_WARNINGS) return;
  warnings.add(lack);
  host.print('stderr', `Warning: Kubarium's ${lack}. Real Node may give another result.\n`);
}

/** `known`: the options that have their effect, separated by spaces. */
export function warnOfOptions(owner: string, options: object, known: string): void {
  for (const [name, value] of Object.entries(options))
    if (value !== undefined && !` ${known} `.includes(` ${name} `)) warn(`${owner} ignores the option ${name}`);
}

/** A property that is undefined here, but not in Node. Reading it gives a warning. */
export function defineLacking(owner: object, name: string, lack: string): void {
  Object.defineProperty(owner, name, {
    configurable: true,
    get: () => warn(lack),
    set(this: object, value: unknown) {
      defineHidden(this, name, value);
    },
  });
}
