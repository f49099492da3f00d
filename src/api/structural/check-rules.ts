// Checks the rules in a CustomResourceDefinition: their types, their estimated cost, and the defaults that they apply to.
import { goJson } from '../../lib/go-json.ts';
import { sortBy } from '../../lib/order.ts';
import { MAX_REQUEST_BYTES, minSizeOf } from '../cel/schema.ts';
import { forbiddenField, invalid, invalidPart, type FieldError } from '../validation/field.ts';
import { compileRules, type Compiled, type CompiledRule } from './compile-rules.ts';
import { internalForm } from './internal-form.ts';
import { validateDefault } from './rules.ts';
import { RULES } from './schema.ts';
import type { CheckRules, SchemaNode } from './validate-schema.ts';

const MAX_RULE_COST = 10_000_000;
const MAX_SCHEMA_COST = 100_000_000;

/** The estimated cost of each expression, by its path. */
type Costs = Map<string, number>;

export const checkRules: CheckRules = (nodes, path) => {
  const costs: Costs = new Map();
  const errors = nodes
    .filter(({ schema }) => (schema[RULES] ?? []).length > 0)
    .flatMap((node) => checkNode(node, costs));
  errors.push(...checkTotal(costs, path));
  if (errors.length > 0) return errors;
  return nodes.flatMap((node) =>
    node.isNested ? [] : validateDefault(node.schema, `${node.path}.default`, node.isRoot),
  );
};

function checkNode(node: SchemaNode, costs: Costs): FieldError[] {
  const path = `${node.path}.${RULES}`;
  const rules = compileRules(node.schema, node.isRoot);
  if (rules !== undefined) return rules.flatMap((rule, i) => checkRule(rule, node, `${path}[${i}]`, costs));
  const cause = `failed to construct type information for ${RULES} rules: unable to convert structural schema to CEL declarations`;
  return [{ reason: 'InternalError', field: path, message: `Internal error: internal error: ${cause}` }];
}

function checkRule({ rule, test, message }: CompiledRule, node: SchemaNode, path: string, costs: Costs): FieldError[] {
  const check = (name: string, compiled: Compiled, times: number): FieldError[] => {
    const field = `${path}.${name}`;
    if ('problem' in compiled)
      return [invalidPart(field, `${goJson(internalForm('rule', rule))}: ${compiled.problem}`)];
    const cost = compiled.cost * times;
    costs.set(field, cost);
    return cost > MAX_RULE_COST
      ? [forbiddenField(field, tooCostly(`estimated ${name} cost`, cost / MAX_RULE_COST))]
      : [];
  };
  const errors = [
    ...check('rule', test, instancesOf(node)),
    ...(message ? check('messageExpression', message, 1) : []),
  ];
  const usesOld = 'uses' in test && test.uses.has('oldSelf');
  if (usesOld && node.uncorrelatable !== undefined)
    errors.push(
      invalid(
        `${path}.rule`,
        rule.rule,
        `oldSelf cannot be used on the uncorrelatable portion of the schema within ${node.uncorrelatable}`,
      ),
    );
  if (!usesOld && rule.optionalOldSelf !== undefined)
    errors.push(
      invalid(`${path}.optionalOldSelf`, rule.optionalOldSelf, 'may not be set if oldSelf is not used in rule'),
    );
  return errors;
}

/** How many values of this node one object can have. */
function instancesOf({ schema, parents }: SchemaNode): number {
  let count = 1;
  for (const { type, maxItems, maxProperties, additionalProperties } of parents) {
    const most = type === 'array' ? maxItems : additionalProperties === undefined ? 1 : maxProperties;
    if (most === undefined) return Math.floor(MAX_REQUEST_BYTES / (minSizeOf(schema) + 1));
    count *= Number(most);
  }
  return count;
}

function tooCostly(what: string, factor: number): string {
  const shown = factor > 100 ? 'more than 100' : factor.toFixed(factor < 1.5 ? 6 : 1);
  const advice =
    'try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared';
  return `${what} exceeds budget by factor of ${shown}x (${advice})`;
}

function checkTotal(costs: Costs, path: string): FieldError[] {
  const total = [...costs.values()].reduce((sum, cost) => sum + cost, 0);
  if (total <= MAX_SCHEMA_COST) return [];
  const worst = sortBy(costs, ([, cost]) => -cost).filter(([, cost]) => cost >= MAX_SCHEMA_COST / 100);
  const part = 'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema';
  return [
    ...worst.slice(0, 4).map(([field]) => forbiddenField(field, part)),
    forbiddenField(
      path,
      tooCostly(`${RULES} estimated rule cost total for entire OpenAPIv3 schema`, total / MAX_SCHEMA_COST),
    ),
  ];
}
