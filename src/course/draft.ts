import { neededChoices } from '../recording/needed-choices.ts';
import { MINUTE, type Micros } from '../sim/env.ts';
import type { Recording } from '../sim/session.ts';
import { LESSON_FORMAT, type Header } from './lesson.ts';

/** The cluster is at rest this long after the last input. Learners need not wait for more. */
const MAX_IDLE = 10 * MINUTE;

const STEP = `## The first step

Describe what the learner sees, then edit the question, the task and the goal.

\`\`\`predict choice
You create a ConfigMap. What does \`kubectl get configmaps\` show?
- [x] The new ConfigMap is listed.
  if: configmap/greeting
- The list is unchanged.
  if: not configmap/greeting
  say: The API server stores it in etcd before kubectl returns.
\`\`\`

Type \`kubectl create configmap greeting\`.

\`\`\`do
kubectl create configmap greeting
\`\`\`

\`\`\`until
- The ConfigMap \`greeting\` exists.
  acted configmap/greeting
  found: configmaps
  say: Existing ConfigMaps: {{found}}.
\`\`\`

Explain what happened.
`;

/** The text of a lesson that starts where this run stands. */
export function draftOf(recording: Recording, view: Header['view'] = 'machines'): string {
  const last = recording.inputs.findLast(({ at }) => at <= recording.until);
  return [
    `---\nformat: ${LESSON_FORMAT}\ntitle: My lesson\nsummary: One sentence for the list.\nminutes: 5\nkind: lesson\nview: ${view}\n---\n`,
    STEP,
    recordingBlock(recording, Math.min(recording.until, (last?.at ?? 0) + MAX_IDLE)),
  ].join('\n');
}

/** The run's secret opens its gateway, so the block lacks it. */
export function recordingBlock(recording: Recording, until: Micros): string {
  const { format, seed, epoch } = recording;
  const inputs = recording.inputs.filter(({ at }) => at <= until);
  const topology = { ...recording.topology, secret: '' };
  const head = JSON.stringify({ format, seed, epoch, topology, until, hash: '', choices: neededChoices(recording) });
  const json = `${head.slice(0, -1)},"inputs":[\n${inputs.map((input) => JSON.stringify(input)).join(',\n')}\n]}`;
  return `\`\`\`recording\n${json}\n\`\`\`\n`;
}
