import { SECOND } from '../../sim/env.ts';
import type { Input } from '../../sim/session.ts';
import type { RandomPlan } from './plan.ts';

/** The plan with only the inputs at these positions. */
export function withInputs(plan: RandomPlan, kept: readonly number[]): RandomPlan {
  const wanted = new Set(kept);
  return { ...plan, inputs: plan.inputs.filter((_, index) => wanted.has(index)) };
}

/** Lists the events with their times, one per line. */
export function scenarioLines(plan: RandomPlan): string[] {
  const { controlPlanes, workers, controlPlaneNodes, etcd, etcdMembers, cloud, zones } = plan.topology;
  const nodes = controlPlaneNodes ? '' : ', which are no nodes';
  const apart = etcd === 'external' ? `, etcd on ${etcdMembers} machines of its own` : '';
  return [
    `seed ${plan.seed}: ${controlPlanes} control planes${nodes}${apart}, ${workers} workers, zones: ${zones}${cloud ? ', with a cloud' : ''}`,
    ...plan.inputs.map((input) => `at ${input.at / SECOND} s: ${textOf(input)}`),
  ];
}

function textOf(input: Input): string {
  switch (input.kind) {
    case 'fault':
      return input.command;
    case 'text':
      return `${input.process} ${input.text}`;
    case 'signal':
      return `${input.signal} for ${input.process}`;
    case 'worker-lost':
      return `worker ${input.worker} is lost`;
  }
}
