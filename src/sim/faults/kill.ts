import { endPassive, kill } from '../kernel/processes.ts';
import { calledIn, onlyWord, passiveNamed, processNamed, usage, UsageError, type Fault } from './fault.ts';

export const killFault: Fault<{ readonly process: string }> = {
  name: 'kill',
  label: 'Kill process',
  usage: 'kill <machine>/<process>',
  summary: 'kills a process with SIGKILL, which resets its connections',
  verb: 'killed',
  onMap: { group: 'common', key: 'k', icon: 'kill', on: ['process'], command: (where) => `kill ${where}` },
  parse(words, scene) {
    const word = onlyWord(words, killFault);
    if (!word.includes('/')) throw usage(killFault);
    if (word.endsWith('/systemd')) throw new UsageError('systemd is PID 1, which Linux protects from SIGKILL');
    return { process: (passiveNamed(scene, word) ?? processNamed(scene, word)).id };
  },
  targets: ({ process }) => [process],
  describe: ({ process }, scene) => `${calledIn(scene, process)} is killed`,
  follows: ({ process }, scene) => (passiveNamed(scene, process) ? [] : ['Its connections are reset immediately.']),
  outage: ({ process }) => ({ stopped: [], cuts: [], ended: [process] }),
  inject(world, { process }) {
    const passive = passiveNamed(world, process);
    if (passive === undefined) kill(world, processNamed(world, process), world.cause);
    else endPassive(world, passive, 'killed', world.cause);
    return undefined;
  },
};
