// What the operators and functions of an expression share.
import type { Task } from '../../task.ts';
import type { Node } from './nodes.ts';
import type { Expression } from './parser.ts';

export interface Scope {
  readonly task: Task;
  readonly variables: ReadonlyMap<string, Node>;
  /** In a condition or on the right of `=`, a missing field has no result. Elsewhere it is created as null. */
  readonly readOnly: boolean;
  readonly depth: number;
  readonly run: (expression: Expression | undefined, nodes: readonly Node[], scope: Scope) => readonly Node[];
}

/** Unlike a filter of jq, an operator gets all results of the previous one at once. */
export type Operator = (call: Expression, nodes: readonly Node[], scope: Scope) => readonly Node[];
export type Operators = Readonly<Record<string, Operator>>;

export const reading = (scope: Scope): Scope => ({ ...scope, readOnly: true });

/** The read-only results of an argument for one node. */
export const read = (argument: Expression | undefined, node: Node, scope: Scope): readonly Node[] =>
  scope.run(argument, [node], reading(scope));

/** An operator that looks at one node at a time. */
export const each =
  (results: (node: Node, call: Expression, scope: Scope) => Node | readonly Node[]): Operator =>
  (call, nodes, scope) =>
    nodes.flatMap((node) => results(node, call, scope));

/** An operator that changes nodes in place, and passes its input on. */
export const changing =
  (change: (node: Node, call: Expression, scope: Scope) => void): Operator =>
  (call, nodes, scope) => {
    for (const node of nodes) change(node, call, scope);
    return nodes;
  };
