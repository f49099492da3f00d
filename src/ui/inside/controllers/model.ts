import { recordSubject } from '../../../observe/model/cutaways.ts';
import type { Reconcile } from '../../../observe/model/kept-records.ts';
import { isSystem } from '../../../observe/selectors/system-namespaces.ts';
import { duration, instant } from '../../../observe/selectors/time-text.ts';
import { counted } from '../../../observe/selectors/words.ts';
import { SECOND } from '../../../sim/env.ts';
import type { Choice } from '../parts/choices.tsx';
import { instancesOf } from '../parts/outage.ts';
import { MAX_SUBJECTS, type Records, type Step, type Story } from '../parts/story.ts';
import { hostOf } from '../../../observe/model/world.ts';

const MANAGER = 'kube-controller-manager';
/** One change sets off several controllers within this time. */
const REACTION_TIME = 10 * SECOND;

export const LOOP = ['watch', 'queue', 'compare', 'act'] as const;

export interface LoopStep extends Step {
  readonly stage?: (typeof LOOP)[number];
}

export interface ControllersStory extends Story<LoopStep> {
  readonly pass?: Reconcile;
  readonly program: string;
  readonly controllers: readonly Choice[];
  /** Why the chosen replica runs no loop. */
  readonly idle?: string;
}

const subjectOf = (pass: Reconcile) => ({
  id: recordSubject(pass),
  label: `${pass.controller} ${pass.key} (${hostOf(pass.source)}, ${instant(pass.at)})`,
});
const differenceIn = ({ detail }: Reconcile) => detail?.compared.find(({ desired, current }) => desired !== current);

/** `id` names one pass, a controller, or a replica as `host/program`. */
export function controllersStory({ world, history }: Records, id: string | undefined): ControllersStory {
  const passes = [...history.reconciles.values()].flat().sort((a, b) => b.at - a.at);
  const programOf = ({ source }: Reconcile): string => world.processes.get(source)?.program ?? MANAGER;
  const replicaOf = (pass: Reconcile): string => `${hostOf(pass.source)}/${programOf(pass)}`;
  const [host, chosenProgram] = id?.split('/') ?? [];
  const replica =
    chosenProgram === undefined ? undefined : instancesOf(world, chosenProgram).find((other) => other.host === host);
  const idle = replica && (replica.outage ?? (replica.role ? undefined : 'a standby'));
  const candidates = passes.filter(
    (other) => id === undefined || id === recordSubject(other) || id === other.controller || id === replicaOf(other),
  );
  const pass = idle ? undefined : mostTelling(candidates);
  const newest = passes.filter((other) => history.reconciles.get(other.controller)?.at(-1) === other);
  const controllers = newest.map(({ controller, at }) => ({
    id: controller,
    label: controller.replace(/-controller$/, ''),
    remark: `${duration(world.now - at)} ago`,
    isShown: controller === pass?.controller,
  }));
  const subjects = [
    ...newest.map(({ controller }) => ({ id: controller, label: `${controller}, latest` })),
    ...passes.slice(0, MAX_SUBJECTS).map(subjectOf),
  ];
  const story = { subjects, controllers, subject: undefined, program: chosenProgram ?? MANAGER };
  if (pass) return { ...story, pass, subject: subjectOf(pass), program: programOf(pass), steps: stepsOf(pass) };
  if (!idle)
    return {
      ...story,
      steps: [
        {
          title: 'No such pass is on record.',
          text: 'It hasn’t happened by this moment, or its history has been dropped.',
        },
      ],
    };
  const title = `${chosenProgram} on ${host} is ${idle}, so it runs no control loop.`;
  return {
    ...story,
    subject: { id: id ?? '', label: `${chosenProgram} on ${host}` },
    idle: `The replica on ${host} is ${idle}`,
    steps: [
      { title, text: 'Only the replica that holds the Lease acts, so that two of them never make the same change.' },
    ],
  };
}

/** The newest pass that found a difference. Endpoints change after almost everything, so they give way to the pass that came just before. */
function mostTelling(passes: readonly Reconcile[]): Reconcile | undefined {
  const telling = passes.filter((pass) => differenceIn(pass) && !isSystem(pass.key.split('/')[0] ?? ''));
  const [newest = passes[0]] = telling;
  return (
    telling.find(
      ({ controller, at }) => controller !== 'endpointslice-controller' && at > (newest?.at ?? 0) - REACTION_TIME,
    ) ?? newest
  );
}

function stepsOf(pass: Reconcile): LoopStep[] {
  const { controller, key, detail, error, at } = pass;
  const difference = differenceIn(pass);
  const finding = difference
    ? `It compared the ${difference.what}: desired ${difference.desired}, current ${difference.current}.`
    : 'It works from its cache of the API’s objects.';
  const [event] = detail?.events?.first ?? [];
  return [
    ...(event === undefined
      ? []
      : [
          {
            stage: 'watch',
            title: `A watch event arrives: ${event}.`,
            text: 'The API server streams changes into the controller’s cache.',
          } as const,
        ]),
    {
      stage: 'queue',
      title: key === '' ? 'Its periodic check is due.' : `The key ${key} goes into the work queue.`,
      text: 'The queue says what to look at, not what changed, so several events need only one pass.',
    },
    { stage: 'compare', title: 'The controller checks the current state against the desired state.', text: finding },
    error === undefined
      ? {
          stage: 'act',
          at,
          title: `The ${controller} made ${counted(detail?.actions.count ?? 0, 'change')}.`,
          text: finding,
        }
      : {
          stage: 'act',
          at,
          failed: true,
          title: `A write by the ${controller} failed.`,
          text: 'The key returns to the queue after a back-off.',
        },
  ];
}
