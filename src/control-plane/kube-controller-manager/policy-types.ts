// Checks the expressions of a policy against published schemas. Models admission/plugin/policy/validating/typechecking.go.
// It needs CEL, so it loads late.
import { compileVariables, declarationsOf } from '../../api/cel/admission.ts';
import { compile, type Declared } from '../../api/cel/check.ts';
import { declare } from '../../api/cel/schema.ts';
import { apiVersionOf } from '../../api/scheme.ts';
import { INT_OR_STRING, type Schema } from '../../api/structural/schema.ts';
import type { ExpressionWarning, ValidatingAdmissionPolicySpec } from '../../api/types.gen.ts';
import type { Client } from '../../client/client.ts';
import { discover } from '../../client/discovery.ts';
import type { Resource } from '../../client/resources.ts';
import { errorOf } from '../../client/response-error.ts';
import { sortBy } from '../../lib/order.ts';

const MAX_KINDS = 10;

/** Throws if the server does not answer. */
export async function checkTypes(client: Client, spec: ValidatingAdmissionPolicySpec): Promise<ExpressionWarning[]> {
  const { paramKind, matchConstraints, variables = [], validations = [] } = spec;
  const { resources } = await discover(client);
  // A wildcard names no kind.
  const named = resources.filter(({ group, version, plural }) =>
    matchConstraints?.resourceRules?.some(
      (rule) =>
        rule.apiGroups?.includes(group) && rule.apiVersions?.includes(version) && rule.resources?.includes(plural),
    ),
  );
  const kinds = sortBy(
    named,
    ({ group }) => group,
    ({ version }) => version,
    ({ kind }) => kind,
  ).slice(0, MAX_KINDS);
  const typeOf = typesFrom(client);
  const ofParams = resources.find(
    (each) => each.kind === paramKind?.kind && apiVersionOf(each) === paramKind.apiVersion,
  );
  const params = ofParams && (await typeOf(ofParams));
  const checks: ((text: string) => string[])[] = [];
  for (const resource of kinds) {
    const object = await typeOf(resource);
    if (object === undefined) continue;
    const { declarations } = compileVariables(variables, declarationsOf(params, object));
    checks.push((text) => {
      const program = compile(text, declarations);
      return 'problem' in program
        ? [`${resource.group}/${resource.version}, Kind=${resource.kind}: ${program.problem}\n`]
        : [];
    });
  }
  return validations.flatMap((validation, i) =>
    (['expression', 'messageExpression'] as const).flatMap((name) => {
      const text = validation[name] ?? '';
      const warning = text === '' ? '' : checks.flatMap((check) => check(text)).join('\n');
      return warning === '' ? [] : [{ fieldRef: `spec.validations[${i}].${name}`, warning }];
    }),
  );
}

type Published = Schema & {
  readonly 'x-kubernetes-group-version-kind'?: readonly Pick<Resource, 'group' | 'version' | 'kind'>[];
};
type Schemas = Readonly<Record<string, Published>>;

/** Reads each group's document once. */
function typesFrom(client: Client): (resource: Resource) => Promise<Declared | undefined> {
  const documents = new Map<string, Schemas>();
  return async ({ group, version, kind }) => {
    const path = group === '' ? `/openapi/v3/api/${version}` : `/openapi/v3/apis/${group}/${version}`;
    const schemas = documents.get(path) ?? (await readSchemas(client, path));
    documents.set(path, schemas);
    const root = Object.values(schemas).find((schema) =>
      schema['x-kubernetes-group-version-kind']?.some(
        (each) => each.group === group && each.version === version && each.kind === kind,
      ),
    );
    const resolve = (schema: Schema): Schema => {
      const reference = schema.$ref ?? schema.allOf?.[0]?.$ref;
      const found = reference === undefined ? schema : (schemas[reference.slice(reference.lastIndexOf('/') + 1)] ?? {});
      return found.format === 'int-or-string' ? { [INT_OR_STRING]: true } : found;
    };
    return root && declare(root, kind, true, resolve);
  };
}

/** An aggregated API may publish no document. */
async function readSchemas(client: Client, path: string): Promise<Schemas> {
  const response = await client.raw({ method: 'GET', path, headers: { accept: 'application/json' } });
  if (response.status === 404) return {};
  if (response.status !== 200) throw errorOf(response, 'get', { group: '', plural: path });
  return (JSON.parse(response.body) as { components?: { schemas?: Schemas } }).components?.schemas ?? {};
}
