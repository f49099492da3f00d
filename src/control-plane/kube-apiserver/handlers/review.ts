// Answers reviews about identity and permissions. Models pkg/registry/authentication and pkg/registry/authorization.
import type { Kind } from '../../../api/kind.ts';
import type { FieldSelector } from '../../../api/field-selector.ts';
import type {
  FieldSelectorAttributes,
  KubeObject,
  LocalSubjectAccessReview,
  NonResourceAttributes,
  PolicyRule,
  ResourceAttributes,
  SelfSubjectAccessReview,
  SelfSubjectRulesReview,
  SubjectAccessReviewStatus,
  TokenReview,
  TokenReviewStatus,
  UserInfo,
} from '../../../api/types.gen.ts';
import type { Attributes, User } from '../auth.ts';
import type { RequestContext } from '../context.ts';
import type { Server } from '../server.ts';
import {
  LOCAL_SUBJECT_ACCESS_REVIEW,
  REVIEW_KINDS,
  SELF_SUBJECT_ACCESS_REVIEW,
  SELF_SUBJECT_REVIEW,
  SELF_SUBJECT_RULES_REVIEW,
  SUBJECT_ACCESS_REVIEW,
  TOKEN_REVIEW,
} from '../../../api/kinds/reviews.ts';
import { trackUpdate } from '../../../api/managed-fields/managers.ts';
import { badRequest, failure, invalid, noSuchPath, unknownMethod, type ApiError } from '../../../api/status.ts';
import { formatTime } from '../../../lib/time.ts';
import { nodeRestriction, requireNodeName } from '../admission/node-restriction.ts';
import { roleNotFound } from '../auth/rbac.ts';
import { accountOfToken } from '../auth/service-account-tokens.ts';
import { AUTHENTICATED, MASTERS, nodeOfKubelet } from '../auth.ts';
import { decodeRequestBody } from '../decode.ts';
import { MEDIA_TYPES, parseAccept } from '../negotiate.ts';
import { tryFieldSelector } from '../request-info.ts';
import { writeOptions } from '../request-options.ts';
import { respondObject } from '../respond.ts';
import { withMetadata } from '../storage/objects.ts';

type Answer = (server: Server, ctx: RequestContext, review: KubeObject) => KubeObject;

const ANSWERS: ReadonlyMap<Kind, Answer> = new Map<Kind, Answer>([
  [SELF_SUBJECT_REVIEW, whoAmI],
  [TOKEN_REVIEW, reviewToken],
  [LOCAL_SUBJECT_ACCESS_REVIEW, localAccess],
  [SELF_SUBJECT_ACCESS_REVIEW, selfAccess],
  [SELF_SUBJECT_RULES_REVIEW, selfRules],
  [SUBJECT_ACCESS_REVIEW, subjectAccess],
]);

const onlyObjects = (): ApiError =>
  failure(406, 'NotAcceptable', `only the following media types are accepted: ${MEDIA_TYPES.join(', ')}`, {});

export function reviewKindOf(group: string, plural: string): Kind | undefined {
  return REVIEW_KINDS.find((kind) => kind.group === group && kind.plural === plural);
}

export function handleReview(server: Server, ctx: RequestContext, kind: Kind): void {
  const { parts, namespace } = ctx.info;
  if (kind.namespaced !== (namespace !== '')) throw noSuchPath();
  if (ctx.exchange.request.method !== 'POST' || parts.length > 1) throw unknownMethod();
  // A review has no columns.
  const { accept } = ctx.exchange.request.headers;
  if (accept !== undefined && parseAccept(accept).every(({ parameters }) => parameters.has('as'))) throw onlyObjects();
  const { fieldValidation } = writeOptions('CreateOptions', ctx.query);
  const review = decodeRequestBody(ctx, kind, fieldValidation);
  if (server.admission.includes(nodeRestriction)) requireNodeName(ctx.user, kind, 'Unknown');
  const now = formatTime(server.env.now());
  const answer = ANSWERS.get(kind)?.(server, ctx, review) ?? review;
  if (kind === SELF_SUBJECT_REVIEW) {
    respondObject(ctx, 201, withMetadata(answer, { creationTimestamp: now }));
    return;
  }
  if (kind === SELF_SUBJECT_RULES_REVIEW) {
    // Only the status has values.
    respondObject(ctx, 201, { ...answer, metadata: {}, spec: {} } as unknown as KubeObject);
    return;
  }
  const managedFields = trackUpdate(kind, undefined, review, { manager: ctx.manager, subresource: '', now });
  respondObject(ctx, 201, managedFields.length === 0 ? answer : withMetadata(answer, { managedFields }));
}

function whoAmI(_server: Server, { user }: RequestContext, review: KubeObject): KubeObject {
  return withStatus(review, { userInfo: userInfo(user) });
}

function userInfo(user: User): UserInfo {
  const { name, uid, groups, extra = {} } = user;
  return {
    username: name,
    ...(uid === undefined ? {} : { uid }),
    groups,
    ...(Object.keys(extra).length === 0 ? {} : { extra }),
  };
}

function reviewToken(server: Server, _ctx: RequestContext, review: KubeObject): KubeObject {
  const { token = '', audiences = [] } = (review as TokenReview).spec ?? {};
  if (token === '') throw badRequest('token is required for TokenReview in authentication');
  return withStatus(review, statusOfToken(server, token, audiences));
}

function statusOfToken(server: Server, token: string, wanted: readonly string[]): TokenReviewStatus {
  const found = accountOfToken(server, token, wanted.length === 0 ? server.options.apiAudiences : wanted);
  if ('error' in found) return { user: {}, error: found.error };
  const user = { ...found.user, groups: [...found.user.groups, AUTHENTICATED] };
  return { authenticated: true, user: userInfo(user), audiences: found.audiences };
}

interface AccessSpec {
  readonly resourceAttributes?: ResourceAttributes;
  readonly nonResourceAttributes?: NonResourceAttributes;
}

function selfAccess(server: Server, { user }: RequestContext, review: KubeObject): KubeObject {
  const { spec } = review as SelfSubjectAccessReview;
  return withStatus(review, decide(server, user, checked(SELF_SUBJECT_ACCESS_REVIEW, spec ?? {})));
}

function subjectAccess(server: Server, _ctx: RequestContext, review: KubeObject): KubeObject {
  return withStatus(review, decideFor(server, SUBJECT_ACCESS_REVIEW, review));
}

function localAccess(server: Server, { info }: RequestContext, review: KubeObject): KubeObject {
  const { spec } = review as LocalSubjectAccessReview;
  const namespace = spec?.resourceAttributes?.namespace ?? '';
  if (namespace !== info.namespace)
    throw badRequest(`spec.resourceAttributes.namespace must match namespace: ${info.namespace}`);
  return withStatus(review, decideFor(server, LOCAL_SUBJECT_ACCESS_REVIEW, review));
}

function decideFor(server: Server, kind: Kind, review: KubeObject): SubjectAccessReviewStatus {
  const { spec } = review as LocalSubjectAccessReview;
  const attributes = checked(kind, spec ?? {});
  const { user = '', groups = [], uid, extra } = spec ?? {};
  if (user === '' && groups.length === 0) {
    throw invalid({ group: kind.group, kind: '' }, '', [
      {
        reason: 'FieldValueRequired',
        message: 'Required value: at least one of user or group must be specified',
        field: 'spec.user',
      },
    ]);
  }
  return decide(
    server,
    { name: user, groups, ...(uid === undefined ? {} : { uid }), ...(extra === undefined ? {} : { extra }) },
    attributes,
  );
}

function checked(kind: Kind, { resourceAttributes, nonResourceAttributes }: AccessSpec): Attributes {
  const both = resourceAttributes !== undefined && nonResourceAttributes !== undefined;
  if (both || (resourceAttributes === undefined && nonResourceAttributes === undefined)) {
    const field = both ? 'spec.nonResourceAttributes' : 'spec.resourceAttributes';
    const detail = both
      ? 'cannot be specified in combination with resourceAttributes'
      : 'exactly one of nonResourceAttributes or resourceAttributes must be specified';
    const value = both ? JSON.stringify(nonResourceAttributes) : 'null';
    throw invalid({ group: kind.group, kind: '' }, '', [
      { reason: 'FieldValueInvalid', message: `Invalid value: ${value}: ${detail}`, field },
    ]);
  }
  const { group = '', resource = '', subresource = '', namespace = '', name = '' } = resourceAttributes ?? {};
  return {
    isResourceRequest: resourceAttributes !== undefined,
    path: nonResourceAttributes?.path ?? '',
    verb: (resourceAttributes ?? nonResourceAttributes)?.verb ?? '',
    group,
    resource,
    subresource,
    namespace,
    name,
    fieldSelector: selectorOf(resourceAttributes?.fieldSelector),
  };
}

/** A field selector can only compare with one value, so other requirements are ignored. */
function selectorOf({ rawSelector = '', requirements = [] }: FieldSelectorAttributes = {}): FieldSelector {
  if (requirements.length === 0) return tryFieldSelector(rawSelector) ?? [];
  return requirements.flatMap(({ key: field, operator, values: [value, ...more] = [] }) =>
    operator === 'In' && value !== undefined && more.length === 0 ? [{ field, operator: '=', value }] : [],
  );
}

function decide(server: Server, user: User, attributes: Attributes): SubjectAccessReviewStatus {
  const { allowed, reason = '' } = server.authorizer.authorize(user, attributes);
  const explanation = allowed && !user.groups.includes(MASTERS) ? server.rbac.reasonFor(user, attributes) : reason;
  return { allowed, ...(explanation === '' ? {} : { reason: explanation }) };
}

function selfRules(server: Server, { user }: RequestContext, review: KubeObject): KubeObject {
  const namespace = (review as SelfSubjectRulesReview).spec?.namespace ?? '';
  if (namespace === '') throw badRequest('no namespace on request');
  const { rules, missing } = server.rbac.rulesFor(user, namespace);
  const missingRoles = missing.map(roleNotFound);
  const isKubelet = server.options.authorizationModes.includes('Node') && nodeOfKubelet(user) !== undefined;
  const errors = isKubelet ? ['node authorizer does not support user rule resolution', ...missingRoles] : missingRoles;
  const isUrl = ({ nonResourceURLs = [] }: PolicyRule): boolean => nonResourceURLs.length > 0;
  return withStatus(review, {
    resourceRules: rules
      .filter((rule) => !isUrl(rule))
      .map(({ verbs, apiGroups = [], resources = [], resourceNames }) => ({
        verbs,
        apiGroups,
        resources,
        ...(resourceNames === undefined ? {} : { resourceNames }),
      })),
    nonResourceRules: rules.filter(isUrl).map(({ verbs, nonResourceURLs = [] }) => ({ verbs, nonResourceURLs })),
    incomplete: isKubelet,
    ...(errors.length === 0 ? {} : { evaluationError: errors.length === 1 ? errors[0] : `[${errors.join(', ')}]` }),
  });
}

function withStatus(review: KubeObject, status: object): KubeObject {
  return { ...review, status } as KubeObject;
}
