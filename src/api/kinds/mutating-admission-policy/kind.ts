import { defineKind } from '../../kind.ts';

export const MUTATING_ADMISSION_POLICY = defineKind({
  group: 'admissionregistration.k8s.io',
  kind: 'MutatingAdmissionPolicy',
  plural: 'mutatingadmissionpolicies',
  categories: ['api-extensions'],
  namespaced: false,
  storagePrefix: '/registry/mutatingadmissionpolicies/',
  storageVersionHash: 'LYmCf+UMVdg=',
  hasGeneration: true,
});
