import { setPaused } from '../kernel/processes.ts';
import { calledIn, hostNamed, onlyWord, poweredHost, processNamed, UsageError, type Fault } from './fault.ts';

export const pauseFault: Fault<{ readonly target: string }> = {
  name: 'pause',
  label: 'Pause process',
  usage: 'pause <machine> | pause <machine>/<process>',
  summary: 'freezes a process or a whole machine, so it stops responding until you heal it',
  verb: 'paused',
  onMap: {
    group: 'machine',
    key: 'p',
    icon: 'pause',
    on: ['machine', 'process'],
    command: (where) => `pause ${where}`,
  },
  parse(words, scene) {
    const word = onlyWord(words, pauseFault);
    const target = word.includes('/') ? processNamed(scene, word) : poweredHost(scene, word);
    if (target.paused) throw new UsageError(`${word} is already paused; use: heal pause`);
    return { target: 'id' in target ? target.id : target.name };
  },
  targets: ({ target }) => [target],
  describe: ({ target }, scene) => `${calledIn(scene, target)} is paused`,
  follows: () => ['It stops responding but keeps its connections open, so peers only see timeouts.'],
  outage: ({ target }) => ({ stopped: [target], cuts: [] }),
  inject(world, { target }) {
    const paused = target.includes('/') ? processNamed(world, target) : hostNamed(world, target);
    const name = calledIn(world, target);
    setPaused(world, paused, true);
    // The successor of a process that was killed was never paused, nor is a machine that lost its power.
    const isOver = (): boolean => !paused.paused || ('alive' in paused && !paused.alive);
    return {
      heal(healed) {
        if (isOver()) return `${name} is no longer paused: it was stopped`;
        setPaused(healed, paused, false);
        return `${name} is running again`;
      },
      isOver,
    };
  },
};
