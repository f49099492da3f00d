// Compiles the rules of a schema (`x-kubernetes-validations`). Models apiextensions-apiserver/pkg/apiserver/schema/cel/compilation.go.
import { compile, type Declarations, type Declared, type Problem, type Program } from '../cel/check.ts';
import { estimateCost } from '../cel/estimate.ts';
import { declare } from '../cel/schema.ts';
import { RULES, type Schema, type ValidationRule } from './schema.ts';

/** `cost`: the most that one evaluation can cost. */
export type Compiled = (Program & { readonly cost: number }) | Problem;

export interface CompiledRule {
  readonly rule: ValidationRule;
  readonly test: Compiled;
  readonly message?: Compiled;
}

const known = new WeakMap<Schema, readonly CompiledRule[] | undefined>();

/** Undefined: expressions cannot see the values of this schema. */
export function compileRules(schema: Schema, isRoot: boolean): readonly CompiledRule[] | undefined {
  if (!known.has(schema)) {
    const self = declare(schema, 'selfType', isRoot);
    known.set(schema, self && (schema[RULES] ?? []).map((rule) => compileRule(rule, self)));
  }
  return known.get(schema);
}

function compileRule(rule: ValidationRule, self: Declared): CompiledRule {
  const oldSelf = rule.optionalOldSelf === true ? { type: 'optional', of: self } : self;
  const variables: Declarations = new Map(Object.entries({ self, oldSelf }));
  const compileAs = (text: string, type: string, prefix: string, wrongType: string): Compiled => {
    const program = compile(text, variables);
    if ('problem' in program) return { problem: `${prefix}compilation failed: ${program.problem}` };
    return program.type === type ? { ...program, cost: estimateCost(program, variables) } : { problem: wrongType };
  };
  const test = compileAs(rule.rule, 'bool', '', 'cel expression must evaluate to a bool');
  const { messageExpression = '' } = rule;
  if (messageExpression === '' || 'problem' in test) return { rule, test };
  return {
    rule,
    test,
    message: compileAs(
      messageExpression,
      'string',
      'messageExpression ',
      'messageExpression must evaluate to a string',
    ),
  };
}
