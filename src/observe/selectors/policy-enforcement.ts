import type { World } from '../model/world.ts';

/** Only kindnet enforces NetworkPolicies, and its rules outlive it. */
export function enforcesPolicies({ processes, tables }: World): boolean {
  if ([...processes.values()].some(({ program, state }) => program.includes('kindnet') && state !== 'exited'))
    return true;
  return [...tables.values()].some((rules) => JSON.stringify(rules).includes('KUBE-NETWORK-POLICIES'));
}
