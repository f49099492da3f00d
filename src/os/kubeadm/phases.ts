// Commands that consist of phases. Models cmd/kubeadm/app/cmd/phases/workflow.
import { KubeadmError, syncDisk, wrap, type Call, type KubeadmCommand } from './call.ts';

export interface Phase<R> {
  readonly name: string;
  readonly about: string;
  /** The flags that it takes when it runs alone, besides its parent's. */
  readonly flags?: string;
  /** A parent's runs before its phases, unless the user runs only one of them. */
  run?(run: R): Promise<void>;
  readonly phases?: readonly Phase<R>[];
  /** It has phases, but no subcommand `all`. */
  readonly withoutAll?: boolean;
}

interface Workflow<R> {
  readonly name: string;
  readonly about: string;
  readonly flags: string;
  readonly phases: readonly Phase<R>[];
  prepare(call: Call, isWhole: boolean): Promise<R>;
  /** Runs after the last phase of the whole command. */
  finish?(run: R): Promise<void>;
}

/** `skipPhases` comes from a configuration file, and the flag replaces it. */
type PhaseRun = Call & { readonly skipPhases?: readonly string[] | undefined };
type Step<R> = readonly [path: string, phase: Phase<R>];

/** The command itself, and one for each of its phases. */
export function workflow<R extends PhaseRun>(flow: Workflow<R>): readonly KubeadmCommand[] {
  const all = flow.phases.flatMap(stepsOf);
  const part = (
    name: string,
    about: string,
    sources: readonly Phase<R>[],
    steps: readonly Step<R>[],
  ): KubeadmCommand => ({
    name: `${flow.name} phase ${name}`,
    about,
    flags: sources.map(({ flags = '' }) => flags).join(' '),
    run: async (call) => runSteps(await flow.prepare(call, false), steps),
  });
  return [
    {
      name: flow.name,
      about: flow.about,
      details: `The "${flow.name}" command executes the following phases:\n\`\`\`\n${phaseTable(all)}\`\`\``,
      flags: `${flow.flags} skip-phases=`,
      async run(call) {
        const run = await flow.prepare(call, true);
        await runSteps(run, withoutSkipped(run, all));
        await flow.finish?.(run);
      },
    },
    {
      name: `${flow.name} phase`,
      about: `Use this command to invoke single phase of the "${flow.name}" workflow`,
      flags: '',
    },
    ...flow.phases.flatMap((phase) => {
      const { name, about, phases, withoutAll } = phase;
      if (phases === undefined) return [part(name, about, [phase], stepsOf(phase))];
      return [
        { name: `${flow.name} phase ${name}`, about, flags: '' },
        ...(withoutAll ? [] : [part(`${name} all`, about, [phase, ...phases], stepsOf(phase))]),
        ...phases.map((child) =>
          part(`${name} ${child.name}`, child.about, [phase, child], [[`${name}/${child.name}`, child]]),
        ),
      ];
    }),
  ];
}

function stepsOf<R>(phase: Phase<R>): readonly Step<R>[] {
  return [[phase.name, phase], ...(phase.phases ?? []).map((child): Step<R> => [`${phase.name}/${child.name}`, child])];
}

function phaseTable<R>(steps: readonly Step<R>[]): string {
  const label = (path: string): string => path.replace(/^.*\//, '/');
  const width = Math.max(...steps.map(([path]) => label(path).length)) + 2;
  return steps
    .map(([path, { about }]) => `${path.includes('/') ? '  ' : ''}${label(path).padEnd(width)}${about}\n`)
    .join('');
}

const skippedNames = ({ flags, skipPhases = [] }: PhaseRun): readonly string[] =>
  flags.get('skip-phases') === undefined ? skipPhases : flags.list('skip-phases');

export const isSkipped = (run: PhaseRun, path: string): boolean =>
  skippedNames(run).some((name) => `${path}/`.startsWith(`${name}/`));

function withoutSkipped<R>(run: PhaseRun, steps: readonly Step<R>[]): readonly Step<R>[] {
  const unknown = skippedNames(run).find((name) => !steps.some(([path]) => path === name));
  if (unknown !== undefined) throw new KubeadmError(`invalid phase name: ${unknown}`);
  return steps.filter(([path]) => !isSkipped(run, path));
}

async function runSteps<R extends Call>(run: R, steps: readonly Step<R>[]): Promise<void> {
  // etcd writes its files in a worker of its own.
  await syncDisk(run, 'refresh');
  for (const [path, phase] of steps) {
    await wrap(`error execution phase ${path}`, () => phase.run?.(run));
    await syncDisk(run, 'fsync');
  }
}
