import { setPaused } from '../kernel/processes.ts';
import {
  calledIn,
  hostNamed,
  onlyWord,
  poweredHost,
  processNamed,
  UsageError,
  type Behaviour,
  type Fault,
} from './fault.ts';
import type { Process } from '../kernel/world.ts';
import { containersOf, followContainers, parseRunning, type Containers } from './containers.ts';
import { podsName, TARGET_USAGE } from './pod-target.ts';

const NO_RESPONSE = 'It stops responding but keeps its connections open, so peers only see timeouts.';

const onPods: Behaviour<Containers> = {
  usage: `pause <target>   ${TARGET_USAGE}`,
  parse(words, scene) {
    const containers = parseRunning(words, scene);
    const { target } = containers.scope;
    if (containersOf(scene, target).some(({ paused }) => !paused)) return containers;
    throw new UsageError(`${podsName(target)} is already paused; use: heal pause`);
  },
  targets: ({ running }) => running,
  describe: ({ scope }) => `${podsName(scope.target)} is paused`,
  follows: () => [NO_RESPONSE],
  outage: ({ running }) => ({ stopped: running, cuts: [] }),
  inject(world, { scope: { target } }) {
    let paused: Process[] = [];
    const stop = followContainers(world, target, (container) => {
      if (container.paused) return;
      paused = [...paused.filter(({ alive }) => alive), container];
      setPaused(world, container, true);
    });
    // Restarting a single Pod's container cures it, as it does a real deadlock.
    const isOnePod = target.kind === 'Pod';
    if (isOnePod) stop();
    const isOver = (): boolean => isOnePod && !paused.some(({ alive }) => alive);
    return {
      heal() {
        stop();
        for (const container of paused) if (container.alive) setPaused(world, container, false);
        return `${podsName(target)} ${isOver() ? 'is no longer paused: it was stopped' : 'is running again'}`;
      },
      isOver,
    };
  },
};

export const pauseFault: Fault<{ readonly target: string }> = {
  name: 'pause',
  label: 'Pause process',
  usage: 'pause <machine> | pause <machine>/<process>',
  summary: 'freezes a process or a whole machine, so it stops responding until you heal it',
  verb: 'paused',
  onMap: {
    group: 'process',
    brief: 'Freezes it, but leaves its connections open',
    key: 'p',
    icon: 'pause',
    on: ['machine', 'process', 'pods'],
    command: (where) => `pause ${where}`,
  },
  onPods,
  parse(words, scene) {
    const word = onlyWord(words, pauseFault);
    const target = word.includes('/') ? processNamed(scene, word) : poweredHost(scene, word);
    if (target.paused) throw new UsageError(`${calledIn(scene, word)} is already paused; use: heal pause`);
    return { target: 'id' in target ? target.id : target.name };
  },
  targets: ({ target }) => [target],
  describe: ({ target }, scene) => `${calledIn(scene, target)} is paused`,
  follows: () => [NO_RESPONSE],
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
