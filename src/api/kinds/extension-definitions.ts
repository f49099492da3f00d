// Kinds that extend the API. Their rules need schemas, regular expressions and CEL, so they load apart from all others.
export * from './custom-resource-definition/definition.ts';
export * from './mutating-admission-policy-binding/definition.ts';
export * from './mutating-admission-policy/definition.ts';
export * from './mutating-webhook-configuration/definition.ts';
export * from './validating-admission-policy-binding/definition.ts';
export * from './validating-admission-policy/definition.ts';
export * from './validating-webhook-configuration/definition.ts';
