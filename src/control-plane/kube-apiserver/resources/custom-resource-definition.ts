// Models Delete of apiextensions-apiserver/pkg/registry/customresourcedefinition.
import { withCondition } from '../../../api/conditions.ts';
import type { CustomResourceDefinition } from '../../../api/types.gen.ts';
import type { Rules } from '../server.ts';
import { DEFAULT_RULES } from './rules.ts';

export const CLEANUP_FINALIZER = 'customresourcecleanup.apiextensions.k8s.io';

export const definitionRules: Rules = {
  ...DEFAULT_RULES,
  unconditionalUpdate: false,
  beginDeletion(object, now) {
    // The server passes only objects of the kind.
    const { metadata, status } = object as CustomResourceDefinition;
    const conditions = withCondition(status?.conditions, {
      type: 'Terminating',
      status: 'True',
      lastTransitionTime: now,
      reason: 'InstanceDeletionPending',
      message: 'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon',
    });
    const finalizers = [...new Set([...(metadata.finalizers ?? []), CLEANUP_FINALIZER])];
    return {
      ...object,
      metadata: { ...metadata, deletionTimestamp: now, finalizers },
      status: { ...status, conditions },
    };
  },
};
