// The commands and options of the real docker. Sources: docker/cli and docker/buildx.
import { refuse, warnOfMissing } from '../../../unix/commands/refuse.ts';
import type { Task } from '../../../unix/task.ts';

export const OTHER_COMMANDS =
  'attach bake builder buildx checkpoint commit compose config container context cp create diff events exec export history image import info init inspect kill load logs manifest network node pause plugin port rename restart rm save scout search secret service stack start stats stop swarm system top trust unpause update volume wait'.split(
    ' ',
  );

/** `tag|t=` has two names and takes a value. The command continues without an `ignored` option, but not without a `refused` one. */
const OPTIONS: Readonly<
  Record<string, { readonly known: string; readonly ignored?: string; readonly refused?: string }>
> = {
  build: {
    // BuildKit itself ignores the options from `memory` on.
    known:
      'tag|t= file|f= target= build-arg= iidfile= quiet|q push load pull no-cache no-cache-filter= rm force-rm compress debug|D cache-from= label= network= platform= progress= provenance= sbom= builder= memory|m= memory-swap= cpu-shares|c= cpu-period= cpu-quota= cpuset-cpus= cpuset-mems= isolation= security-opt=',
    ignored:
      'add-host= allow= annotation= attest= build-context= cache-to= cgroup-parent= disable-content-trust metadata-file= output|o= policy= resource= secret= shm-size= squash ssh= ulimit=',
    refused: 'call= check print=',
  },
  images: { known: 'quiet|q all|a', ignored: 'digests no-trunc tree filter|f= format=' },
  ps: { known: 'quiet|q all|a filter|f= last|n= latest|l no-trunc', ignored: 'format= size|s' },
  pull: { known: 'platform=', ignored: 'quiet|q disable-content-trust', refused: 'all-tags|a' },
  push: { known: 'platform= quiet|q', ignored: 'all-tags|a disable-content-trust' },
  rmi: { known: 'force|f no-prune platform=' },
  tag: { known: '' },
  version: { known: '', ignored: 'format|f=' },
};

export interface Arguments {
  /** All values by the option's first name. */
  readonly options: ReadonlyMap<string, readonly string[]>;
  readonly operands: readonly string[];
}

/** Returns an exit code if an option ends the command. */
export async function readArguments(task: Task, verb: string, given: readonly string[]): Promise<Arguments | number> {
  const { known = '', ignored = '', refused = '' } = OPTIONS[verb] ?? {};
  const options = new Map<string, readonly string[]>();
  const operands: string[] = [];
  const words = [...given];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const isLong = word.startsWith('--');
    const [, name, rest] = (isLong ? /^--([^=]+)(?:=(.*))?$/s : /^-(\w)=?(.+)?$/s).exec(word) ?? [];
    if (name === undefined) {
      operands.push(...(word === '--' ? words.splice(0) : [word]));
      continue;
    }
    const among = (list: string): string | undefined => list.split(' ').find((one) => one.split(/[|=]/).includes(name));
    const feature = `the option ${isLong ? '--' : '-'}${name} of "docker ${verb}"`;
    if (among(refused) !== undefined) return refuse(task, feature);
    const option = among(`${known} ${ignored}`);
    if (option === undefined) {
      await task.printError(isLong ? `unknown flag: --${name}\n` : `unknown shorthand flag: '${name}' in ${word}\n`);
      return 125;
    }
    if (among(ignored) !== undefined) await warnOfMissing(task, feature);
    const [key = ''] = option.split(/[|=]/);
    if (option.endsWith('=')) options.set(key, [...(options.get(key) ?? []), rest ?? words.shift() ?? '']);
    else if (rest !== 'false') options.set(key, []);
    if (!option.endsWith('=') && !isLong && rest !== undefined) words.unshift(`-${rest}`);
  }
  return { options, operands };
}
