// A policy's messages can show its parameters, so its author must be able to read them. Models pkg/registry/admissionregistration/*/authz.go.
import {
  MUTATING_ADMISSION_POLICY,
  MUTATING_ADMISSION_POLICY_BINDING,
  VALIDATING_ADMISSION_POLICY,
} from '../../../api/kinds/index.ts';
import { apiVersionOf, keyOf } from '../../../api/scheme.ts';
import { invalid } from '../../../api/status.ts';
import type { ParamKind, ParamRef } from '../../../api/types.gen.ts';
import { forbiddenField } from '../../../api/validation/field.ts';
import { deepEqual } from '../../../lib/json.ts';
import type { Rules, ServedResource, Server } from '../server.ts';
import { DEFAULT_RULES } from './rules.ts';

/** The fields of a policy or of a binding that name parameters. */
function referencesOf(object: object = {}): { paramKind?: ParamKind; paramRef?: ParamRef; policyName?: string } {
  const { spec = {} }: { spec?: ReturnType<typeof referencesOf> } = object;
  return { paramKind: spec.paramKind, paramRef: spec.paramRef, policyName: spec.policyName };
}

export function paramResourceOf(server: Server, wanted: ParamKind = {}): ServedResource | undefined {
  return server.registry.all.find(({ kind }) => kind.kind === wanted.kind && apiVersionOf(kind) === wanted.apiVersion);
}

export const policyRules: Rules = {
  ...DEFAULT_RULES,
  unconditionalUpdate: false,
  authorize(server, { kind }, { user }, object, old) {
    const references = referencesOf(object);
    const { paramRef, policyName = '' } = references;
    if ((references.paramKind ?? paramRef) === undefined || deepEqual(references, referencesOf(old))) return;
    const policyKind =
      kind === MUTATING_ADMISSION_POLICY_BINDING ? MUTATING_ADMISSION_POLICY : VALIDATING_ADMISSION_POLICY;
    const policy = server.storage(policyKind).cache.get(keyOf(policyKind, '', policyName));
    const paramKind = references.paramKind ?? referencesOf(policy).paramKind;
    const { group = '*', plural: resource = '*' } = paramResourceOf(server, paramKind)?.kind ?? {};
    const { name = '', namespace = '' } = paramRef ?? { name: '*', namespace: '*' };
    const verb = name === '' ? 'list' : 'get';
    const action = { isResourceRequest: true, path: '', verb, group, resource, subresource: '', namespace, name };
    if (server.authorizer.authorize(user, action).allowed) return;
    const who = `user &{${user.name} ${user.uid ?? ''} [${user.groups.join(' ')}] map[]}`;
    throw invalid(kind, object.metadata.name, [
      paramRef === undefined
        ? forbiddenField(
            'spec.paramKind',
            `${who} must have "get" permission on all objects of the referenced paramKind (kind=${paramKind?.kind}, apiVersion=${paramKind?.apiVersion})`,
          )
        : forbiddenField(
            'spec.paramRef',
            `${who} does not have "${verb}" permission on the object referenced by paramRef`,
          ),
    ]);
  },
};
