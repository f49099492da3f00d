import type { World } from '../model/world.ts';

const AGENTS = /kindnet|kube-network-policies/;

/** Only these agents and Calico enforce NetworkPolicies, and their rules outlive them. Calico leaves a NAT chain on each node. */
export function enforcesPolicies({ processes, tables }: World): boolean {
  if ([...processes.values()].some(({ program, state }) => AGENTS.test(program) && state !== 'exited')) return true;
  return [...tables.values()].some((rules) => /KUBE-NETWORK-POLICIES|cali-nat-outgoing/.test(JSON.stringify(rules)));
}
