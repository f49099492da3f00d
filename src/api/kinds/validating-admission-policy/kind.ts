import { defineKind, statusOf } from '../../kind.ts';

export const VALIDATING_ADMISSION_POLICY = defineKind({
  group: 'admissionregistration.k8s.io',
  kind: 'ValidatingAdmissionPolicy',
  plural: 'validatingadmissionpolicies',
  categories: ['api-extensions'],
  namespaced: false,
  subresources: [statusOf('ValidatingAdmissionPolicy')],
  storagePrefix: '/registry/validatingadmissionpolicies/',
  storageVersionHash: '6OxvlMmQ6is=',
  hasGeneration: true,
});
