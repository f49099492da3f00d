// Go's text/template, as of Go 1.25.
import { Budget, LimitError } from '../../../lib/limits.ts';
import { BUILTINS } from './builtins.ts';
import { type Environment, Execution } from './execute.ts';
import { MAX_STEPS, spend, withBudget } from './limits.ts';
import { isEmpty, type Parsed, type Tree } from './nodes.ts';
import { parse } from './parse.ts';
import { quote } from './quote.ts';
import { fail, type Functions, type TemplateFunction, type Value } from './value.ts';

/** Templates that can call each other. All methods throw TemplateError with Go's message. */
export class TemplateSet {
  readonly #name: string;
  readonly #functions: ReadonlyMap<string, TemplateFunction>;
  /** The added templates, followed by those of each running `executeParsed`. */
  readonly #scopes: ReadonlyMap<string, Tree>[];
  readonly #added = new Map<string, Tree>();
  readonly #budget = new Budget(MAX_STEPS, 'steps of a template');
  readonly #environment: Environment;

  constructor(name: string, functions: Functions, missingKey: Environment['missingKey'] = 'default') {
    this.#name = name;
    this.#functions = new Map(Object.entries({ ...BUILTINS, ...functions }));
    this.#scopes = [this.#added];
    this.#environment = { missingKey, find: (wanted) => this.#find(wanted), calls: 0, nesting: 0, limitAt: undefined };
  }

  parse(name: string, text: string): Parsed {
    spend(text.length >> 3);
    return parse({ name, text }, this.#functions);
  }

  /** Adds a text and its `define` blocks. They replace earlier templates of the same name, unless they are empty. */
  add(name: string, text: string): void {
    for (const [defined, tree] of this.parse(name, text).trees)
      if (!this.#added.has(defined) || !isEmpty(tree)) this.#added.set(defined, tree);
  }

  /** Functions may call this while a template is running. They must let a LimitError pass. */
  execute(name: string, data: Value): string {
    const tree = this.#find(name);
    if (tree === undefined) fail(`template: no template ${quote(name)} associated with template ${quote(this.#name)}`);
    return this.#run(tree, data);
  }

  /** Executes a text without adding it, so its `define` blocks exist only while it runs. */
  executeParsed(parsed: Parsed, data: Value): string {
    this.#scopes.push(parsed.trees);
    try {
      return this.#run(parsed.main, data);
    } finally {
      this.#scopes.pop();
    }
  }

  resetSteps(): void {
    this.#budget.renew();
  }

  #find(name: string): Tree | undefined {
    let found: Tree | undefined;
    for (const scope of this.#scopes) {
      const tree = scope.get(name);
      if (tree !== undefined && (found === undefined || !isEmpty(tree))) found = tree;
    }
    return found;
  }

  #run(tree: Tree, data: Value): string {
    const execution = new Execution(this.#environment, tree, data ?? undefined);
    if (this.#environment.calls > 0) return execution.run();
    try {
      this.#environment.limitAt = undefined;
      return withBudget(this.#budget, () => execution.run());
    } catch (error) {
      // Only the outermost call reports a limit, or the message would list every level of an endless recursion.
      if (error instanceof LimitError) fail(`${this.#environment.limitAt ?? ''}: ${error.message}`);
      throw error;
    }
  }
}
