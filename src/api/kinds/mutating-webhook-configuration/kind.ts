import { defineKind } from '../../kind.ts';

export const MUTATING_WEBHOOK_CONFIGURATION = defineKind({
  group: 'admissionregistration.k8s.io',
  kind: 'MutatingWebhookConfiguration',
  plural: 'mutatingwebhookconfigurations',
  categories: ['api-extensions'],
  namespaced: false,
  storagePrefix: '/registry/mutatingwebhookconfigurations/',
  storageVersionHash: 'Sqi0GUgDaX0=',
  hasGeneration: true,
});
