import { defineKind } from '../../kind.ts';

export const VALIDATING_ADMISSION_POLICY_BINDING = defineKind({
  group: 'admissionregistration.k8s.io',
  kind: 'ValidatingAdmissionPolicyBinding',
  plural: 'validatingadmissionpolicybindings',
  categories: ['api-extensions'],
  namespaced: false,
  storagePrefix: '/registry/validatingadmissionpolicybindings/',
  storageVersionHash: 'v9715VZqakg=',
  hasGeneration: true,
});
