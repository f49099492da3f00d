// Groups of the Kubernetes project need the approval of its API reviewers. Models apiextensions-apiserver/pkg/apihelpers.
import { quote } from '../../status.ts';
import type { CustomResourceDefinition } from '../../types.gen.ts';

export const APPROVAL = 'api-approved.kubernetes.io';
const SEE = 'see https://github.com/kubernetes/enhancements/pull/1111';

export interface Approval {
  readonly reason: 'ApprovedAnnotation' | 'UnapprovedAnnotation' | 'MissingAnnotation' | 'InvalidAnnotation';
  readonly message: string;
}

/** Undefined: the group needs none. */
export function approvalOf({ metadata, spec }: CustomResourceDefinition): Approval | undefined {
  if (!/(?:^|\.)(?:k8s|kubernetes)\.io$/.test(spec.group)) return undefined;
  const text = metadata.annotations?.[APPROVAL] ?? '';
  const must = `protected groups must have approval annotation ${quote(APPROVAL)}`;
  if (text === '') return { reason: 'MissingAnnotation', message: `${must}, ${SEE}` };
  if (text.startsWith('unapproved')) return { reason: 'UnapprovedAnnotation', message: `not approved: ${quote(text)}` };
  if (/^[a-z][a-z\d+.-]*:\/\/[^/\s]/i.test(text))
    return { reason: 'ApprovedAnnotation', message: `approved in ${text}` };
  const message = `${must} with either a URL or a reason starting with "unapproved", ${SEE}`;
  return { reason: 'InvalidAnnotation', message };
}
