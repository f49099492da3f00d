import { defineKind } from '../../kind.ts';

export const VALIDATING_WEBHOOK_CONFIGURATION = defineKind({
  group: 'admissionregistration.k8s.io',
  kind: 'ValidatingWebhookConfiguration',
  plural: 'validatingwebhookconfigurations',
  categories: ['api-extensions'],
  namespaced: false,
  storagePrefix: '/registry/validatingwebhookconfigurations/',
  storageVersionHash: 'B0wHjQmsGNk=',
  hasGeneration: true,
});
