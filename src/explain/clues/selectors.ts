// A Service sends requests to every Pod with its labels, whichever workload the Pod belongs to.
import type { ServiceReason } from '../../observe/diagnosis/service.ts';
import type { SandboxState } from '../../observe/model/world.ts';
import { objectAt } from '../../observe/model/writes.ts';
import { applicationOf } from '../../observe/notices/pods.ts';
import { listed } from '../../observe/selectors/words.ts';
import { selectedWorkloads, selectorText } from '../answers/service.ts';
import { podsIn } from '../answers/users.ts';
import type { Facts } from '../questions/question.ts';
import type { Clue } from './clue.ts';

/** For a Pod that refused a connection that a Service had forwarded to it. */
export function sharedSelectorClues(facts: Facts, sandbox?: SandboxState, forwarder?: ServiceReason): Clue[] {
  if (sandbox === undefined || forwarder === undefined) return [];
  const { world } = facts;
  const { namespace, name } = forwarder;
  const pod = objectAt(facts, 'pods', sandbox.pod, world.now);
  const service = objectAt(facts, 'services', `${namespace}/${name}`, world.now);
  if (pod === undefined || service === undefined) return [];
  const own = applicationOf(pod);
  const workloads = selectedWorkloads(service, podsIn(world, namespace));
  const others = workloads.filter((workload) => workload !== own);
  if (!workloads.includes(own) || others.length === 0) return [];
  const selector = `The selector ${selectorText(service)} of Service ${name}`;
  return [
    {
      says: `${selector} matches the labels of ${own} as well as ${listed(others)}, so it sends requests to each of them.`,
    },
  ];
}
