import { compareStrings } from '../lib/order.ts';

const STAGES = ['alpha', 'beta', ''];

/** The preferred version of an API comes first: v2, v1, v1beta2, v1alpha1, and then other names. Models CompareKubeAwareVersionStrings. */
export function compareVersions(a: string, b: string): number {
  const [first, second] = [rankOf(a), rankOf(b)];
  const at = first.findIndex((part, i) => part !== second[i]);
  return at < 0 ? compareStrings(a, b) : (second[at] ?? 0) - (first[at] ?? 0);
}

function rankOf(version: string): readonly number[] {
  const [, major, stage = '', minor = '0'] = /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(version) ?? [];
  return major === undefined ? [-1, 0, 0] : [STAGES.indexOf(stage), Number(major), Number(minor)];
}
