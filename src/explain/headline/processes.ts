import { processOf } from '../../observe/model/leaders.ts';
import { residentsOf } from '../../observe/model/residents.ts';
import type { Target } from '../../observe/model/target.ts';
import type { SandboxState, World } from '../../observe/model/world.ts';
import { nameIn, PREFIX, readAs } from '../../observe/store/stored.ts';
import { runningContainers } from '../answers/containers.ts';
import { answerOfSandboxLoss } from '../answers/sandbox.ts';
import { originAt } from '../questions/steps.ts';
import { Rank, type Headline, type HeadlineRule, type Moment } from './headline.ts';

/** A killed process of a Pod or of its node is back within seconds, so the state alone would tell a student nothing. */
export const killedProcesses: HeadlineRule = (moment) => [...lostSandboxes(moment), ...restarted(moment)];

function subjectOf(world: World, { pod, uid, node }: SandboxState): Target {
  const key = PREFIX.pods + pod;
  return { kind: 'pod', uid: readAs('pods', world.pods.get(key)).metadata?.uid ?? uid, key, host: node };
}

function lostSandboxes(moment: Moment): Headline[] {
  const { world, history, now, fresh } = moment;
  const headlines: Headline[] = [];
  for (const sandbox of world.sandboxes.values()) {
    const answer =
      sandbox.loss && answerOfSandboxLoss(moment, readAs('pods', world.pods.get(PREFIX.pods + sandbox.pod)));
    if (answer === undefined) continue;
    const { phase, says, more, at, cause } = answer;
    const waits = phase === 'stopping' || phase === 'restarting';
    if (!waits && now - at > fresh) continue;
    // A sandbox that stays lost has a reason, such as a stopped kubelet, which then matters more.
    const rank = now - at > fresh ? Rank.pods : Rank.news;
    const [subject, origin] = [subjectOf(world, sandbox), cause && originAt(history, cause)];
    headlines.push({ topic: `sandbox-${phase}`, rank, bad: phase !== 'recovered', says, more, waits, subject, origin });
  }
  return headlines;
}

/** The last fault has killed a container, the runtime or a worker's kubelet, and that runs again. */
function restarted({ world, history, now, fresh }: Moment): Headline[] {
  const fault = history.faults.items.findLast(({ at }) => at <= now);
  const killed = world.processes.get(fault?.outage?.ended?.[0] ?? '');
  if (fault === undefined || killed === undefined) return [];
  const { host, program, isolation } = killed;
  const news = { topic: 'restarted', rank: Rank.progress, bad: false };
  if (program === 'containerd' || program === 'kubelet') {
    const { state, startedAt = 0 } = processOf(world, host, program) ?? {};
    if (state !== 'running' || startedAt < fault.at || now - startedAt > fresh) return [];
    const more = 'Containers are children of their Pod’s shim, so they don’t end with it.';
    return [
      {
        ...news,
        says: `systemd restarted ${program} on ${host}.`,
        more,
        subject: { kind: 'component', host, program },
      },
    ];
  }
  const sandbox = residentsOf(world, host).sandboxes.find(({ id }) => id !== undefined && id === isolation?.sandbox);
  const exit = history.lifecycles
    .get(sandbox?.uid ?? '')
    ?.findLast((entry) => entry.type === 'container' && entry.at <= now);
  if (sandbox === undefined || exit?.type !== 'container' || exit.id !== isolation?.container) return [];
  const successor = runningContainers(world, sandbox.uid).find(
    ({ id }) => id === sandbox.containers.get(exit.container)?.id,
  );
  if (successor === undefined || now - successor.at > fresh) return [];
  const says = `The kubelet restarted container ${exit.container} of Pod ${nameIn(sandbox.pod)}.`;
  const more = `pause kept the sandbox alive, so the Pod still has the address ${sandbox.ip}.`;
  return [{ ...news, says, more, subject: subjectOf(world, sandbox) }];
}
