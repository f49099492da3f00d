import { clientWithConfig } from '../../client/component-client.ts';
import { createInformers } from '../../client/informers.ts';
import { watchSandboxes } from '../../client/pod-network/local-pods.ts';
import { enforcePolicies, policyChainsIn } from '../../client/pod-network/policy-agent.ts';
import { argvOf, parseFlags } from '../../lib/flags.ts';
import type { Env, Program } from '../../sim/env.ts';

/**
 * Enforces NetworkPolicies on a node that has no kindnet. It is a service of the machine, like the agents of managed clusters. It leaves
 * the API server alone until the node has a Pod with its own address, so idle nodes cost almost nothing. `argv`: `--kubeconfig`.
 */
export const kubeNetworkPolicies: Program = (env) => {
  const stopWaiting = watchSandboxes(env, (sandboxes) => {
    if (sandboxes.length === 0) return;
    stopWaiting();
    enforce(env);
  });
};

function enforce(env: Env): void {
  const kubeconfig = parseFlags(argvOf(env.args)).get('kubeconfig');
  const informers = createInformers(env, clientWithConfig(env, kubeconfig, { userAgent: 'kube-network-policies' }));
  informers.start();
  env.net.save((tables) => enforcePolicies(env, informers, () => env.host, policyChainsIn(tables)));
}
