import type { AdmissionNote } from '../sim/trace.ts';

export const isRefusal = ({ verdict }: AdmissionNote): boolean => verdict === 'denied' || verdict === 'failed';

/** `webhook check.example.org` */
export const judgeOf = ({ by, name }: AdmissionNote): string => `${by} ${name}`;

/** `create the Pod web`. Pods of controllers have no name yet. */
export function wishOf({ request: { operation, kind, resource, name } }: AdmissionNote): string {
  const [, subresource] = resource.split('/');
  const object = name === '' ? `a new ${kind}` : `the ${kind} ${name}`;
  const verb = operation === 'CONNECT' ? 'open' : operation.toLowerCase();
  return subresource === undefined ? `${verb} ${object}` : `${verb} ${subresource} of ${object}`;
}
