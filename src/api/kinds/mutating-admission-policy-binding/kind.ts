import { defineKind } from '../../kind.ts';

export const MUTATING_ADMISSION_POLICY_BINDING = defineKind({
  group: 'admissionregistration.k8s.io',
  kind: 'MutatingAdmissionPolicyBinding',
  plural: 'mutatingadmissionpolicybindings',
  categories: ['api-extensions'],
  namespaced: false,
  storagePrefix: '/registry/mutatingadmissionpolicybindings/',
  storageVersionHash: '90V5FRZZ3Zg=',
  hasGeneration: true,
});
