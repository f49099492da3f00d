import { quote } from './quote.ts';
import type { TemplateFunction, Value } from './value.ts';

export interface Source {
  readonly name: string;
  readonly text: string;
}

/** `at` is always an index into the source's text. */
export type Operand =
  | Pipeline
  | Constant
  | { readonly kind: 'dot' | 'nil'; readonly at: number; readonly text: string }
  | { readonly kind: 'variable'; readonly at: number; readonly text: string }
  | { readonly kind: 'function'; readonly at: number; readonly text: string; readonly target: TemplateFunction }
  | Fields;

export interface Constant {
  readonly kind: 'constant';
  readonly at: number;
  readonly text: string;
  readonly value: Value;
}

/** `.a.b`, `$x.a.b` or `(pipeline).a.b`. */
export interface Fields {
  readonly kind: 'fields';
  readonly at: number;
  readonly base: Operand;
  readonly names: readonly string[];
}

export interface Command {
  readonly kind: 'command';
  readonly at: number;
  readonly head: Operand;
  readonly args: readonly Operand[];
}

export interface Pipeline {
  readonly kind: 'pipeline';
  readonly at: number;
  readonly variables: readonly string[];
  /** `=` rather than `:=`. */
  readonly assigns: boolean;
  readonly commands: readonly Command[];
}

export interface Control {
  readonly kind: 'if' | 'with' | 'range';
  readonly pipeline: Pipeline;
  readonly body: readonly Node[];
  readonly otherwise: readonly Node[];
}

export interface TemplateCall {
  readonly kind: 'template';
  readonly at: number;
  readonly name: string;
  readonly pipeline: Pipeline | undefined;
}

export type Node = string | Pipeline | Control | TemplateCall | { readonly kind: 'break' | 'continue' };

export interface Tree {
  readonly name: string;
  readonly source: Source;
  readonly nodes: readonly Node[];
}

export interface Parsed {
  readonly main: Tree;
  /** The main tree and those of the `define` blocks. */
  readonly trees: ReadonlyMap<string, Tree>;
}

export const isEmpty = (tree: Tree): boolean =>
  tree.nodes.every((node) => typeof node === 'string' && node.trim() === '');

export const lineAt = (source: Source, at: number): number => source.text.slice(0, at).split('\n').length;

/** A node as Go's errors show it. */
export function nodeText(node: Operand | Command | TemplateCall): string {
  switch (node.kind) {
    case 'template':
      return `{{template ${quote(node.name)}${node.pipeline === undefined ? '' : ` ${nodeText(node.pipeline)}`}}}`;
    case 'pipeline': {
      const commands = node.commands.map(nodeText).join(' | ');
      if (node.variables.length === 0) return commands;
      return `${node.variables.join(', ')} ${node.assigns ? '=' : ':='} ${commands}`;
    }
    case 'command':
      return [node.head, ...node.args].map(operandText).join(' ');
    case 'fields':
      return `${node.base.kind === 'dot' ? '' : operandText(node.base)}.${node.names.join('.')}`;
    default:
      return node.text;
  }
}

const operandText = (node: Operand): string => (node.kind === 'pipeline' ? `(${nodeText(node)})` : nodeText(node));
