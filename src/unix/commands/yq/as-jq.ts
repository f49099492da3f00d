// Runs an expression that only jq understands. Whatever the expression leaves alone keeps its spelling, comments and anchors.
import { setOwn, type Json } from '../../../lib/json.ts';
import { checkDepth, checkLength } from '../../../lib/limits.ts';
import type { Task } from '../../task.ts';
import { evaluateWithPaths } from '../jq/evaluate.ts';
import { sizeOf } from '../jq/meter.ts';
import { literal, parse, type Filter } from '../jq/parser.ts';
import { isArray, isRecord } from '../jq/values.ts';
import {
  adopt,
  amend,
  at,
  budget,
  childrenOf,
  copy,
  fieldOf,
  keyOf,
  list,
  map,
  resolved,
  scalar,
  scalarValue,
  sourceOf,
  string,
  type Node,
} from './nodes.ts';
import { expression, type Expression } from './parser.ts';
import type { Operator, Scope } from './scope.ts';

/** jq copies this property with the others, so a changed map still knows its node. */
const ORIGIN = Symbol('origin');
const POSITIONS = [['fileIndex', 'fi', 'file_index'], ['documentIndex', 'di', 'document_index'], ['filename']] as const;

export function parseJq(text: string, { vars }: Task): Expression {
  const program = text.replace(/\b(str)?env\((\w+)\)/g, (_, asString: string | undefined, name: string) => {
    const value = scalarValue(scalar(vars.get(name) ?? ''));
    return asString !== undefined || value === null || typeof value === 'string'
      ? `(env.${name} // ${asString ? '""' : `error("value for env variable '${name}' not provided in env()")`})`
      : `(${String(value)})`;
  });
  return { ...expression('jq', [], text), filter: parse(program, 'yq') };
}

export const runJq: Operator = (call, nodes, scope) => {
  const { filter = literal(null) } = call;
  const outer = asYq(filter, nodes.length > 1 && nodes.every(({ together }) => together), (part) => ({
    ...call,
    filter: part,
  }));
  if (outer !== undefined) return nodes.length === 0 ? [] : scope.run(outer, nodes, scope);
  return nodes.flatMap((node) => apply(filter, call.text, node, scope));
};

/** jq sees one document at a time, so yq's operators do the steps that involve several. */
function asYq(filter: Filter, hasSeveral: boolean, part: (filter: Filter) => Expression): Expression | undefined {
  if (filter.kind === 'pipe') return expression('|', [part(filter.left), part(filter.right)]);
  if (filter.kind === 'call' && /^split(?:_d|D)oc$/.test(filter.name)) return expression('splitdoc');
  if (!hasSeveral) return undefined;
  if (filter.kind === 'array' && filter.items) return expression('list', [part(filter.items)]);
  if ((filter.kind === 'bind' || filter.kind === 'reduce') && 'variable' in filter.pattern) {
    const binding = expression('as', [part(filter.source), expression('variable', [], filter.pattern.variable)]);
    if (filter.kind === 'bind') return expression('|', [binding, part(filter.body)]);
    const first = expression('index', [expression('list', [part(filter.start)]), expression('literal', [], '0')]);
    return expression('ireduce', [binding, expression(';', [first, part(filter.update)])]);
  }
  if (filter.kind === 'operator' && /^[+*]$/.test(filter.operator))
    return expression(filter.operator, [part(filter.left), part(filter.right)]);
  if (filter.kind === 'update' && filter.operator !== '|=' && filter.right.kind !== 'variable') {
    const last = expression('index', [expression('list', [part(filter.right)]), expression('literal', [], '-1')]);
    const binding = expression('as', [last, expression('variable', [], 'right side')]);
    return expression('|', [binding, part({ ...filter, right: { kind: 'variable', name: 'right side' } })]);
  }
  return undefined;
}

function apply(filter: Filter, text: string, input: Node, { task, variables }: Scope): Node[] {
  const values = new Values(text);
  const source = sourceOf(input) ?? { fileIndex: 0, documentIndex: 0, filename: '' };
  let body = filter;
  for (const names of POSITIONS)
    for (const name of names)
      body = { kind: 'define', definition: { name, parameters: [], body: literal(source[names[0]]) }, body };
  const named = Object.fromEntries([...variables].map(([name, node]) => [name, values.of(node)]));
  named['ENV'] = Object.fromEntries(task.vars);
  const isNew = filter.kind === 'array' || filter.kind === 'object' || filter.kind === 'literal';
  const results: Node[] = [];
  let size = 0;
  const start = { value: values.of(input), path: [] };
  for (const { value, path = [] } of evaluateWithPaths(body, start, named, (steps) => budget.spend(steps))) {
    checkLength((size += sizeOf(value)));
    const place = path.reduce<Node | undefined>(
      (node, key) => node && fieldOf(node, String(key)),
      isNew ? undefined : input,
    );
    const isSame = place !== undefined && values.of(place) === value;
    results.push(isSame ? place : amend(at(input, values.node(value, place)), { source: input.source }));
  }
  return results;
}

/** Converts nodes to jq's values and back. */
class Values {
  readonly #values = new Map<Node, Json>();
  readonly #lists = new Map<Json, Node>();
  /** The numbers that are written in an unusual way. Kubernetes reads `0644` as an octal number, so it must not become 644. */
  readonly #spellings = new Map<Json, string>();

  constructor(program: string) {
    for (const text of program.replace(/"(?:\\.|[^"\\])*"/g, '').match(/(?<![\w.])\d+(?:\.\d+)?/g) ?? [])
      this.#spellings.set(Number(text), text);
  }

  of(alias: Node, depth = 0): Json {
    checkDepth(depth);
    const node = resolved(alias);
    let value = this.#values.get(node);
    if (value !== undefined) return value;
    if (node.kind === 'seq') this.#lists.set((value = node.items.map((item) => this.of(item, depth + 1))), node);
    else if (node.kind === 'map') {
      const record: Record<string, Json> = { [ORIGIN]: node };
      for (const item of childrenOf(node)) setOwn(record, keyOf(item).text, this.of(item, depth + 1));
      value = record;
    } else value = scalarValue(node);
    // A count of 1 must not turn into the `1.0` of some other field.
    if (typeof value === 'number' && !/^\d+\.0+$/.test(node.text)) this.#spellings.set(value, node.text);
    this.#values.set(node, value);
    return value;
  }

  /** `place` is the node that stood where the value now stands. */
  node(value: Json, place: Node | undefined): Node {
    if (place !== undefined && this.of(place) === value) return copy(place);
    const model = this.#originOf(value) ?? place;
    let result: Node;
    if (isArray(value)) result = this.#list(value, model?.kind === 'seq' ? model.items : []);
    else if (isRecord(value)) {
      result = map([]);
      for (const [name, part] of Object.entries(value)) {
        const old = model?.kind === 'map' ? fieldOf(model, name) : undefined;
        adopt(result, this.node(part, old), old?.key ?? string(name));
      }
    } else result = typeof value === 'string' ? string(value) : scalar(this.#spellings.get(value) ?? String(value));
    if (model === undefined) return result;
    const { comment, commentBefore, commentAfter, header, footer, together = false } = model;
    const keepsStyle = model.tag === result.tag && (model.kind === 'scalar' || model.items.length > 0);
    const style = (keepsStyle && model.style) || result.style;
    const frame = result.kind === model.kind && { header, footer, together };
    return Object.assign(result, { comment, commentBefore, commentAfter, style, anchor: place?.anchor }, frame);
  }

  #list(items: readonly Json[], old: readonly Node[]): Node {
    const byValue = new Map(old.map((node) => [this.of(node), node]));
    const result = list([]);
    for (const [index, item] of items.entries()) {
      const here = old[index];
      adopt(
        result,
        this.node(item, here && this.of(here) === item ? here : (byValue.get(item) ?? this.#originOf(item))),
      );
    }
    return result;
  }

  #originOf(value: Json): Node | undefined {
    return this.#lists.get(value) ?? (value as { [ORIGIN]?: Node } | null)?.[ORIGIN];
  }
}
