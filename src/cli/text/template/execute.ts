import { byteLength } from '../../../lib/byte-text.ts';
import { checkDepth, checkItems, checkLength, LimitError } from '../../../lib/limits.ts';
import { checkedArgument, constantArgument, nilArgument } from './arguments.ts';
import { show } from './format.ts';
import { MAX_CALL_DEPTH, MAX_NESTING, PIPELINE_LEVELS, spend, spendText } from './limits.ts';
import type { Command, Control, Fields, Node, Operand, Pipeline, TemplateCall, Tree } from './nodes.ts';
import { lineAt, nodeText } from './nodes.ts';
import { quote } from './quote.ts';
import type { MaybeValue, Parameter, TemplateFunction, Value } from './value.ts';
import { fail, holdsAny, Int, integerOf, isTruthy, itemsOf, methodsOf, sortedEntries } from './value.ts';
import { Struct, TemplateError, typeOf, zeroElement } from './value.ts';

/** What the templates of a set share. */
export interface Environment {
  /** Go's option `missingkey`. */
  readonly missingKey: 'default' | 'zero' | 'error';
  readonly find: (name: string) => Tree | undefined;
  calls: number;
  nesting: number;
  /** The position of the innermost template when a limit was exceeded. */
  limitAt: string | undefined;
}

/** Dot, or the content of a variable. */
interface Slot {
  readonly value: MaybeValue;
  /** The map or slice that `range` took the value from. It decides which type an error names. */
  readonly container?: MaybeValue;
}

/** An error that already has its position. */
class ExecutionError extends TemplateError {}

/** The first command of a pipeline has no input. */
const NO_INPUT = Symbol();
type Input = MaybeValue | typeof NO_INPUT;
type Jump = 'break' | 'continue' | undefined;

/** One call of one template. */
export class Execution {
  readonly #environment: Environment;
  readonly #tree: Tree;
  readonly #variables: { readonly name: string; slot: Slot }[];
  /** The node that an error is reported at. */
  #node: Operand | Command | TemplateCall | undefined;
  #output = '';

  constructor(environment: Environment, tree: Tree, data: MaybeValue) {
    this.#environment = environment;
    this.#tree = tree;
    this.#variables = [{ name: '$', slot: { value: data } }];
  }

  run(): string {
    const environment = this.#environment;
    const { calls, nesting } = environment;
    if (calls >= MAX_CALL_DEPTH) throw new LimitError(`${MAX_CALL_DEPTH} nested template calls`);
    environment.calls++;
    try {
      this.#walk(this.#tree.nodes, this.#variable('$').slot);
      return this.#output;
    } catch (error) {
      if (error instanceof LimitError) environment.limitAt ??= this.#position();
      if (!(error instanceof TemplateError) || error instanceof ExecutionError) throw error;
      throw new ExecutionError(`${this.#position()}: ${error.message}`);
    } finally {
      environment.calls = calls;
      environment.nesting = nesting;
    }
  }

  #position(): string {
    const { name, source } = this.#tree;
    if (this.#node === undefined) return `template: ${name}`;
    const { at } = this.#node;
    const column = byteLength(source.text.slice(source.text.lastIndexOf('\n', at) + 1, at));
    return `template: ${source.name}:${lineAt(source, at)}:${column}: executing ${quote(name)} at <${nodeText(this.#node)}>`;
  }

  #write(text: string): void {
    spendText(text.length);
    checkLength(this.#output.length + text.length);
    this.#output += text;
  }

  #variable(name: string): { slot: Slot } {
    spend(this.#variables.length >> 5);
    return this.#variables.findLast((variable) => variable.name === name) ?? fail(`undefined variable: ${name}`);
  }

  #walk(nodes: readonly Node[], dot: Slot): Jump {
    spend(1 + (nodes.length >> 2));
    for (const node of nodes) {
      if (typeof node === 'string') this.#write(node);
      else if (node.kind === 'pipeline') {
        const value = this.#pipeline(node, dot);
        if (node.variables.length === 0) this.#write(value === undefined ? '<no value>' : show(value, true));
      } else if (node.kind === 'template') {
        this.#node = node;
        const tree = this.#environment.find(node.name) ?? fail(`template ${quote(node.name)} not defined`);
        const data = node.pipeline && this.#pipeline(node.pipeline, dot);
        this.#node = node;
        this.#write(new Execution(this.#environment, tree, data).run());
      } else {
        const jump = 'body' in node ? this.#control(node, dot) : node.kind;
        if (jump !== undefined) return jump;
      }
    }
    return undefined;
  }

  #control(node: Control, dot: Slot): Jump {
    checkDepth(++this.#environment.nesting, MAX_NESTING);
    const declared = this.#variables.length;
    const value = this.#pipeline(node.pipeline, dot);
    let jump: Jump;
    if (node.kind === 'range') jump = this.#range(node, value, dot);
    else if (isTruthy(value)) jump = this.#walk(node.body, node.kind === 'with' ? { value } : dot);
    else jump = this.#walk(node.otherwise, dot);
    this.#variables.length = declared;
    this.#environment.nesting--;
    return jump;
  }

  #range(node: Control, container: MaybeValue, dot: Slot): Jump {
    const [element, index] = node.pipeline.variables.map((name) => this.#variable(name)).reverse();
    if (index !== undefined && integerOf(container) !== undefined)
      fail(`can't use ${show(container ?? null)} to iterate over more than one variable`);
    const declared = this.#variables.length;
    let isEmpty = true;
    for (const [key, value] of iterate(container)) {
      isEmpty = false;
      const slot = { value, container };
      if (index !== undefined) index.slot = { value: typeof key === 'string' ? key : new Int(key) };
      if (element !== undefined) element.slot = slot;
      if (this.#walk(node.body, slot) === 'break') break;
      this.#variables.length = declared;
    }
    // In Go, a `break` in the else branch ends this range, while `continue` reaches the enclosing one.
    return isEmpty && this.#walk(node.otherwise, dot) === 'continue' ? 'continue' : undefined;
  }

  #pipeline(pipeline: Pipeline, dot: Slot): MaybeValue {
    checkDepth((this.#environment.nesting += PIPELINE_LEVELS), MAX_NESTING);
    this.#node = pipeline;
    let input: Input = NO_INPUT;
    let value: MaybeValue;
    for (const command of pipeline.commands) {
      spend(1 + (command.args.length >> 1));
      input = value = this.#evaluate(command.head, dot, command, input) ?? undefined;
    }
    for (const name of pipeline.variables) {
      if (pipeline.assigns) this.#variable(name).slot = { value };
      else this.#variables.push({ name, slot: { value } });
    }
    this.#environment.nesting -= PIPELINE_LEVELS;
    return value;
  }

  /** `command` is the command that starts with this operand, if any. */
  #evaluate(node: Operand, dot: Slot, command: Command | undefined, input: Input): MaybeValue {
    if (node.kind !== 'pipeline') this.#node = node;
    if (node.kind === 'fields') return this.#fields(node, dot, command?.args ?? [], input);
    if (node.kind === 'function')
      return this.#call(node.text, node.target, command ?? node, dot, command?.args ?? [], input);
    if (input !== NO_INPUT || (command !== undefined && command.args.length > 0))
      fail(`can't give argument to non-function ${nodeText(node)}`);
    if (node.kind === 'pipeline') return this.#pipeline(node, dot);
    if (node.kind === 'variable') return this.#variable(node.text).slot.value;
    if (node.kind === 'constant') return node.value;
    return node.kind === 'dot' ? dot.value : fail('nil is not a command');
  }

  #fields(node: Fields, dot: Slot, args: readonly Operand[], input: Input): MaybeValue {
    const { base, names } = node;
    let start = dot;
    if (base.kind === 'variable') start = this.#variable(base.text).slot;
    else if (base.kind !== 'dot') start = { value: this.#evaluate(base, dot, undefined, NO_INPUT) };
    let { value, container } = start;
    let remaining = names.length;
    spend(remaining >> 2);
    for (const name of names) {
      const isLast = --remaining === 0;
      const receiver = value;
      const methods = typeof receiver === 'object' && receiver !== null ? methodsOf(receiver) : undefined;
      const method = methods !== undefined && Object.hasOwn(methods, name) ? methods[name] : undefined;
      if (method !== undefined)
        value = this.#call(name, method, node, dot, isLast ? args : [], isLast ? input : NO_INPUT);
      else value = this.#field(receiver, container, name, isLast && (args.length > 0 || input !== NO_INPUT));
      container = receiver;
    }
    return value;
  }

  #field(receiver: MaybeValue, container: MaybeValue, name: string, hasArguments: boolean): MaybeValue {
    const { missingKey } = this.#environment;
    if (receiver instanceof Map) {
      if (hasArguments) fail(`${name} is not a method but has arguments`);
      const value = receiver.get(name);
      if (value !== undefined || missingKey === 'default') return value;
      return missingKey === 'zero' ? zeroElement(receiver) : fail(`map has no entry for key ${quote(name)}`);
    }
    if (receiver === undefined)
      return missingKey === 'error' ? fail(`nil data; no entry for key ${quote(name)}`) : undefined;
    if (receiver === null) fail(`nil pointer evaluating interface {}.${name}`);
    if (!(receiver instanceof Struct) || !receiver.fields.has(name))
      fail(`can't evaluate field ${name} in type ${holdsAny(container) ? 'interface {}' : typeOf(receiver)}`);
    return hasArguments ? fail(`${name} has arguments but cannot be invoked as function`) : receiver.fields.get(name);
  }

  #call(
    name: string,
    target: TemplateFunction,
    node: Operand | Command,
    dot: Slot,
    args: readonly Operand[],
    input: Input,
  ): MaybeValue {
    const { parameters, rest } = target;
    const count = args.length + (input === NO_INPUT ? 0 : 1);
    if (rest === undefined && count !== parameters.length)
      fail(`wrong number of args for ${name}: want ${parameters.length} got ${count}`);
    if (count < parameters.length)
      fail(`wrong number of args for ${name}: want at least ${parameters.length} got ${args.length}`);

    const values: MaybeValue[] = [];
    const shortCircuits = name === 'and' || name === 'or';
    for (const arg of args) {
      const value = this.#argument(arg, parameters[values.length] ?? rest ?? 'any', dot);
      if (shortCircuits && isTruthy(value) === (name === 'or')) return value;
      values.push(value);
    }
    if (input !== NO_INPUT) values.push(checkedArgument(input, parameters[values.length] ?? rest ?? 'any'));
    try {
      for (const value of values) if (typeof value === 'string') spendText(value.length);
      if (rest !== undefined) values.push(values.splice(parameters.length) as Value[]);
      const result = (target.call as (...values: MaybeValue[]) => MaybeValue)(...values);
      if (typeof result === 'string') spendText(result.length);
      else if (Array.isArray(result)) {
        checkItems(result.length);
        spend(result.length >> 3);
      }
      return result;
    } catch (error) {
      this.#node = node;
      throw error instanceof TemplateError ? new TemplateError(`error calling ${name}: ${error.message}`) : error;
    }
  }

  #argument(node: Operand, type: Parameter, dot: Slot): MaybeValue {
    this.#node = node;
    if (node.kind === 'constant') return constantArgument(node, type);
    if (node.kind === 'nil') return nilArgument(type);
    return checkedArgument(this.#evaluate(node, dot, undefined, NO_INPUT), type);
  }
}

function* iterate(value: MaybeValue): Generator<readonly [string | number, Value]> {
  const count = integerOf(value);
  if (count !== undefined) {
    for (let i = 0n; i < count; i++) yield [0, value instanceof Int ? new Int(i, value.type) : i];
  } else if (value instanceof Map) yield* sortedEntries(value);
  else if (value !== undefined) yield* (itemsOf(value) ?? fail(`range can't iterate over ${show(value)}`)).entries();
}
