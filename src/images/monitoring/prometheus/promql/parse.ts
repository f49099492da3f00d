// Reads PromQL with the grammar of Prometheus' editor. Models promql/parser.
import { parser } from '@prometheus-io/lezer-promql';
import { deeper, LimitError } from '../../../../lib/limits.ts';
import { MINUTE, SECOND } from '../../../../lib/time.ts';
import type { Micros } from '../../../../sim/env.ts';
import { matcher, NAME, PatternError, type Matcher } from '../labels.ts';
import { promDuration } from './duration.ts';
import { LEVELS, type Aggregation, type Binary, type Expression } from './expression.ts';
import { isClosedString, ParseError, syntaxErrorAt, tokenStart } from './syntax-error.ts';

const grammar = parser.configure({ strict: true });
type Node = ReturnType<typeof grammar.parse>['topNode'];

type Operator = Omit<Binary, 'left' | 'right'>;
/** A part of an expression without parentheses. */
type Item =
  | { readonly kind: 'minus' }
  | { readonly kind: 'operator'; readonly operator: Operator }
  | { readonly kind: 'operand'; readonly operand: Expression };

const WITH_PARAMETER: ReadonlySet<string> = new Set(['bottomk', 'count_values', 'quantile', 'topk']);
const CHAINS: ReadonlySet<string> = new Set(['BinaryExpr', 'MatrixSelector', 'OffsetExpr', 'SubqueryExpr']);

/** Throws ParseError. */
export function parsePromql(text: string): Expression {
  try {
    const reader = new Reader(text);
    return reader.expression(reader.child(treeOf(text), 0));
  } catch (error) {
    throw error instanceof LimitError ? new ParseError(1, error.message) : error;
  }
}

function treeOf(text: string): Node {
  try {
    return grammar.parse(text).topNode;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw syntaxErrorAt(text, Number(/\d+$/.exec(error.message)?.[0] ?? 0));
  }
}

function childrenOf(node: Node | null): readonly Node[] {
  const children: Node[] = [];
  for (let child = node?.firstChild ?? null; child !== null; child = child.nextSibling)
    if (child.name !== 'LineComment') children.push(child);
  return children;
}

/** Turns the grammar's tree into an Expression. */
class Reader {
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  child(node: Node, index: number): Node {
    const child = childrenOf(node).at(index);
    if (child === undefined) throw syntaxErrorAt(this.#text, node.to);
    return child;
  }

  /** The grammar reads `a + b offset 1m` as `(a + b) offset 1m` and `-2^2` as `(-2)^2`. So the parts are grouped again. */
  expression(node: Node): Expression {
    return deeper(() => grouped(this.#items(node).reverse()));
  }

  #items(node: Node): Item[] {
    const chain: Node[] = [];
    let first = node;
    for (; CHAINS.has(first.name); first = this.child(first, 0)) chain.push(first);
    const items = deeper(() => this.#signed(first));
    for (const link of chain.reverse()) {
      const last = items.at(-1);
      if (link.name === 'BinaryExpr') {
        items.push({ kind: 'operator', operator: this.#operator(link) });
        for (const item of deeper(() => this.#items(this.child(link, -1)))) items.push(item);
      } else if (last?.kind === 'operand')
        items[items.length - 1] = { kind: 'operand', operand: this.#shifted(last.operand, link) };
    }
    return items;
  }

  #signed(node: Node): Item[] {
    const sign: Item[] = this.#text.charAt(node.from) === '-' ? [{ kind: 'minus' }] : [];
    if (node.name === 'UnaryExpr') return [...sign, ...this.#items(this.child(node, -1))];
    return [...sign, { kind: 'operand', operand: this.#operand(node) }];
  }

  #operand(node: Node): Expression {
    switch (node.name) {
      case 'NumberDurationLiteral':
        return { kind: 'number', value: numberOf(this.#textOf(node).replace(/^[-+](?:\s|#.*)*/, '')) };
      case 'StringLiteral':
        return { kind: 'string', value: this.#string(node) };
      case 'ParenExpr':
        return this.expression(this.child(node, 0));
      case 'VectorSelector':
        return this.#selector(node);
      case 'FunctionCall':
        return { kind: 'call', name: this.#textOf(this.child(node, 0)), args: this.#args(node) };
      case 'AggregateExpr':
        return this.#aggregation(node);
      default:
        throw this.#notSimulated(this.child(node, 1));
    }
  }

  #operator(node: Node): Operator {
    const sign = this.child(node, 1);
    const operator = this.#textOf(sign).toLowerCase();
    const unknown = operator === '^' || LEVELS.flat().includes(operator) ? node.getChild('FillModifier') : sign;
    if (unknown !== null) throw this.#notSimulated(unknown);
    const [matching, labels = null, group, include = null] = childrenOf(node.getChild('MatchingModifierClause'));
    return {
      kind: 'binary',
      operator,
      isBool: node.getChild('BoolModifier') !== null,
      ...(matching?.name === 'On' ? { on: this.#labels(labels) } : {}),
      ignoring: matching?.name === 'Ignoring' ? this.#labels(labels) : [],
      ...(group === undefined ? {} : { many: group.name === 'GroupLeft' ? 'left' : 'right' }),
      include: this.#labels(include),
    };
  }

  #aggregation(node: Node): Aggregation {
    const name = this.#textOf(this.child(node, 0)).toLowerCase();
    if (name.startsWith('limit')) throw this.#notSimulated(this.child(node, 0));
    const [grouping, labels = null] = childrenOf(node.getChild('AggregateModifier'));
    const args = this.#args(node);
    const wanted = WITH_PARAMETER.has(name) ? 2 : 1;
    const [parameter, of] = [args[0], args[wanted - 1]];
    if (of === undefined || args.length !== wanted)
      throw this.#errorAfter(
        node,
        `wrong number of arguments for aggregate expression provided, expected ${wanted}, got ${args.length}`,
      );
    const groups = { labels: this.#labels(labels), without: grouping?.name === 'Without' };
    return { kind: 'aggregation', name, of, ...groups, ...(wanted === 2 && parameter ? { parameter } : {}) };
  }

  #args(node: Node): readonly Expression[] {
    return childrenOf(node.getChild('FunctionCallBody')).map((arg) => this.expression(arg));
  }

  #labels(node: Node | null): readonly string[] {
    return childrenOf(node).map((label) => this.#label(label));
  }

  #label(node: Node): string {
    return node.name === 'QuotedLabelName' ? this.#string(node) : this.#textOf(node);
  }

  #selector(node: Node): Expression {
    const name = node.getChild('Identifier');
    const matchers = [
      ...(name === null ? [] : [matcher(NAME, '=', this.#textOf(name))]),
      ...childrenOf(node.getChild('LabelMatchers')).map((each) => this.#matcher(each)),
    ];
    if (matchers.every((each) => each.matches('')))
      throw this.#errorAfter(node, 'vector selector must contain at least one non-empty matcher');
    return { kind: 'selector', matchers, offset: 0 };
  }

  #matcher(node: Node): Matcher {
    if (node.name === 'QuotedLabelName') return matcher(NAME, '=', this.#string(node));
    const type = this.#textOf(this.child(node, 1)) as Matcher['type'];
    try {
      return matcher(this.#label(this.child(node, 0)), type, this.#string(this.child(node, 2)));
    } catch (error) {
      throw error instanceof PatternError ? new ParseError(node.from + 1, error.message) : error;
    }
  }

  /** Applies `[5m]`, `[1h:1m]` or `offset 1h`. */
  #shifted(of: Expression, node: Node): Expression {
    if (node.name === 'OffsetExpr') {
      const offset = this.#duration(this.child(node, -1));
      if (of.kind === 'selector' || of.kind === 'subquery') return { ...of, offset };
      throw this.#errorAfter(
        node,
        'offset modifier must be preceded by an instant vector selector or range vector selector or a subquery',
      );
    }
    const [range = 0, step = MINUTE] = node.getChildren('DurationExpr').map((duration) => {
      const value = this.#duration(duration);
      if (!(value > 0)) throw new ParseError(duration.from + 1, 'duration must be greater than 0');
      return value;
    });
    if (node.name === 'SubqueryExpr') return { kind: 'subquery', of, range, step, offset: 0 };
    if (of.kind !== 'selector') throw this.#errorAfter(node, 'ranges only allowed for vector selectors');
    return { ...of, range };
  }

  #duration(node: Node): Micros {
    const [, sign, text = ''] = /^(-?)\s*([\d.][\w.]*(?:(?<=e)[-+]\d+)?)$/i.exec(this.#textOf(node)) ?? [];
    if (sign === undefined) throw this.#notSimulated(node);
    return (sign === '-' ? -1 : 1) * (promDuration(text) ?? numberOf(text) * SECOND);
  }

  #string(node: Node): string {
    const text = this.#textOf(node);
    if (!isClosedString(text)) throw new ParseError(node.from + 1, 'unterminated quoted string');
    const inner = text.slice(1, -1);
    if (text.startsWith('`')) return inner;
    return inner.replace(/\\(.)/g, (_, char: string) => (char === 'n' ? '\n' : char === 't' ? '\t' : char));
  }

  #textOf({ from, to }: Node): string {
    return this.#text.slice(from, to);
  }

  #errorAfter(node: Node, text: string): ParseError {
    return new ParseError(tokenStart(this.#text, node.to) + 1, text);
  }

  #notSimulated(node: Node): ParseError {
    return new ParseError(node.from + 1, `Kubarium does not simulate ${JSON.stringify(this.#textOf(node))} in PromQL`);
  }
}

/** A duration counts in seconds. */
function numberOf(text: string): number {
  const duration = promDuration(text);
  if (duration !== undefined) return duration / SECOND;
  return /^inf$/i.test(text) ? Infinity : Number(text.replaceAll('_', ''));
}

/** Groups items by the strength of their operators. It takes them from the end of `left`. */
function grouped(left: Item[], level = 0): Expression {
  const operators = LEVELS[level];
  if (operators === undefined) return power(left);
  let result = grouped(left, level + 1);
  for (let next = take(left, operators); next !== undefined; next = take(left, operators))
    result = { ...next, left: result, right: grouped(left, level + 1) };
  return result;
}

/** `^` groups from the right and is stronger than a sign. */
function power(left: Item[]): Expression {
  return deeper(() => {
    const first = left.pop();
    if (first?.kind !== 'operand') return { kind: 'negative', of: power(left) };
    const next = take(left, ['^']);
    return next === undefined ? first.operand : { ...next, left: first.operand, right: power(left) };
  });
}

function take(left: Item[], operators: readonly string[]): Operator | undefined {
  const next = left.at(-1);
  if (next?.kind !== 'operator' || !operators.includes(next.operator.operator)) return undefined;
  left.pop();
  return next.operator;
}
