import { defineKind, statusOf } from '../../kind.ts';

export const CUSTOM_RESOURCE_DEFINITION = defineKind({
  group: 'apiextensions.k8s.io',
  kind: 'CustomResourceDefinition',
  plural: 'customresourcedefinitions',
  shortNames: ['crd', 'crds'],
  categories: ['api-extensions'],
  namespaced: false,
  subresources: [statusOf('CustomResourceDefinition')],
  storagePrefix: '/registry/apiextensions.k8s.io/customresourcedefinitions/',
  storageVersionHash: 'jfWCUB31mvA=',
  hasGeneration: true,
});
