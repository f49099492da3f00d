import { hasFeature } from '../../../../api/features.ts';
import { MAX_NODE_SCORE, type Handle, type SchedulerPlugin } from '../../framework.ts';
import { podRequests, type NodeInfo } from '../../node-info.ts';

/** Models pkg/scheduler/framework/plugins/noderesources/balanced_allocation.go for CPU and memory. */
export const nodeResourcesBalancedAllocation = ({ release }: Handle): SchedulerPlugin => ({
  name: 'NodeResourcesBalancedAllocation',
  weight: 1,
  wakesOn: [],
  preScore: (pod) => {
    const requests = podRequests(pod);
    return (requests['cpu'] ?? 0) === 0 && (requests['memory'] ?? 0) === 0;
  },
  score(pod, node) {
    const balance = balanceOf(node, podRequests(pod));
    if (!hasFeature(release, 'BalancedAllocationScoresChange')) return balance;
    // A Pod that leaves the balance unchanged scores 75.
    const half = MAX_NODE_SCORE / 2;
    return half + Math.trunc((half + balance - balanceOf(node, {})) / 2);
  },
});

function balanceOf(node: NodeInfo, requests: Readonly<Record<string, number>>): number {
  const fractions = ['cpu', 'memory'].flatMap((name) => {
    const allocatable = node.allocatable[name] ?? 0;
    if (allocatable === 0) return [];
    return [Math.min(1, ((node.requested[name] ?? 0) + (requests[name] ?? 0)) / allocatable)];
  });
  const [first, second] = fractions;
  // The standard deviation of two numbers is half their difference.
  const deviation = first === undefined || second === undefined ? 0 : Math.abs(first - second) / 2;
  return Math.trunc((1 - deviation) * MAX_NODE_SCORE);
}
