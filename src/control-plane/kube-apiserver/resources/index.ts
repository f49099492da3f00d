import type { Kind } from '../../../api/kind.ts';
import {
  CERTIFICATE_SIGNING_REQUEST,
  CLUSTER_ROLE,
  CLUSTER_ROLE_BINDING,
  CSI_DRIVER,
  CSI_NODE,
  CSI_STORAGE_CAPACITY,
  CUSTOM_RESOURCE_DEFINITION,
  DEVICE_CLASS,
  EVENT,
  EVENT_V1,
  JOB,
  LEASE,
  MUTATING_ADMISSION_POLICY,
  MUTATING_ADMISSION_POLICY_BINDING,
  MUTATING_WEBHOOK_CONFIGURATION,
  NAMESPACE,
  PERSISTENT_VOLUME,
  PERSISTENT_VOLUME_CLAIM,
  POD,
  POD_DISRUPTION_BUDGET,
  REPLICATION_CONTROLLER,
  RESOURCE_CLAIM,
  RESOURCE_CLAIM_TEMPLATE,
  RESOURCE_SLICE,
  ROLE,
  ROLE_BINDING,
  RUNTIME_CLASS,
  SERVICE,
  SERVICE_ACCOUNT,
  STORAGE_CLASS,
  VALIDATING_ADMISSION_POLICY,
  VALIDATING_ADMISSION_POLICY_BINDING,
  VALIDATING_WEBHOOK_CONFIGURATION,
  VOLUME_ATTACHMENT,
  VOLUME_ATTRIBUTES_CLASS,
} from '../../../api/kinds/index.ts';
import { roleBindingRules, roleRules } from '../auth/escalation.ts';
import type { Rules } from '../server.ts';
import { policyRules } from './admission-policy.ts';
import { signingRequestRules } from './certificate-signing-request.ts';
import { definitionRules } from './custom-resource-definition.ts';
import { deviceRequestRules } from './device-request.ts';
import { namespaceRules } from './namespace.ts';
import { persistentVolumeRules } from './persistent-volume.ts';
import { podRules } from './pod.ts';
import { DEFAULT_RULES } from './rules.ts';
import { serviceRules } from './service.ts';

const RETURNS_DELETED: Rules = { ...DEFAULT_RULES, returnsDeleted: true };

/** Kinds with special rules. */
const RULES: ReadonlyMap<Kind, Rules> = new Map<Kind, Rules>([
  [CERTIFICATE_SIGNING_REQUEST, signingRequestRules],
  [CLUSTER_ROLE, roleRules],
  [CLUSTER_ROLE_BINDING, roleBindingRules],
  [CSI_DRIVER, { ...RETURNS_DELETED, unconditionalUpdate: false }],
  [CSI_NODE, { ...RETURNS_DELETED, unconditionalUpdate: false }],
  [CSI_STORAGE_CAPACITY, { ...DEFAULT_RULES, unconditionalUpdate: false }],
  [CUSTOM_RESOURCE_DEFINITION, definitionRules],
  [DEVICE_CLASS, RETURNS_DELETED],
  [EVENT, { ...DEFAULT_RULES, garbageCollected: false }],
  [EVENT_V1, { ...DEFAULT_RULES, garbageCollected: false }],
  [
    JOB,
    {
      ...DEFAULT_RULES,
      orphansDependents: true,
      deletionWarning:
        'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning',
    },
  ],
  [LEASE, { ...DEFAULT_RULES, unconditionalUpdate: false }],
  [MUTATING_ADMISSION_POLICY, policyRules],
  [MUTATING_ADMISSION_POLICY_BINDING, policyRules],
  [MUTATING_WEBHOOK_CONFIGURATION, { ...DEFAULT_RULES, unconditionalUpdate: false }],
  [NAMESPACE, namespaceRules],
  [PERSISTENT_VOLUME, persistentVolumeRules],
  [PERSISTENT_VOLUME_CLAIM, RETURNS_DELETED],
  [POD, podRules],
  [POD_DISRUPTION_BUDGET, { ...DEFAULT_RULES, unconditionalUpdate: false }],
  [REPLICATION_CONTROLLER, { ...DEFAULT_RULES, orphansDependents: true }],
  [RESOURCE_CLAIM, deviceRequestRules],
  [RESOURCE_CLAIM_TEMPLATE, deviceRequestRules],
  [RESOURCE_SLICE, RETURNS_DELETED],
  [ROLE, roleRules],
  [ROLE_BINDING, roleBindingRules],
  [RUNTIME_CLASS, { ...DEFAULT_RULES, unconditionalUpdate: false }],
  [SERVICE, serviceRules],
  [SERVICE_ACCOUNT, RETURNS_DELETED],
  [STORAGE_CLASS, RETURNS_DELETED],
  [VALIDATING_ADMISSION_POLICY, policyRules],
  [VALIDATING_ADMISSION_POLICY_BINDING, policyRules],
  [VALIDATING_WEBHOOK_CONFIGURATION, { ...DEFAULT_RULES, unconditionalUpdate: false }],
  [VOLUME_ATTACHMENT, { ...RETURNS_DELETED, unconditionalUpdate: false }],
  [VOLUME_ATTRIBUTES_CLASS, RETURNS_DELETED],
]);

export function rulesOf(kind: Kind): Rules {
  return RULES.get(kind) ?? DEFAULT_RULES;
}
