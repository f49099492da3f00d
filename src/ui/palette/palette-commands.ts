import { create } from 'zustand';
import type { OnMap } from '../../faults/fault.ts';
import { recall, remember } from '../base/remembered.ts';
import { hasCluster, type Command } from '../commands/registry.ts';
import { FAULTS, type FaultKind } from '../selectors/fault-kinds.ts';
import type { Run } from '../session/run.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { applyFault, armFault, disarm, keyboardTarget, startFaultDrag } from './fault-drag.ts';
import { SURPRISES } from './surprises.ts';
import { commandsOf, WORKLOADS } from './workloads.ts';

export const HEAL_ALL: Command = {
  name: 'Heal all faults',
  label: 'Heal all',
  icon: 'heal',
  key: 'H',
  letter: 'waits',
  act: ({ run }) => void run.control.fault('heal all'),
};

const typesHint = (lines: readonly string[]): string => ['Types into the terminal:', ...lines].join('\n');

const ADD_WORKLOADS = WORKLOADS.map((workload): Command => ({
  name: `Add ${workload.label}`,
  label: workload.label,
  icon: workload.icon,
  key: workload.key,
  hint: typesHint(workload.commands),
  applies: hasCluster,
  act: ({ run }) => runInTerminal(run, commandsOf(workload, run.trace.getState().model.world)),
}));

const RENT = ['cloud machine create'];

/** A worker's own card in the inspector returns it to the cloud. */
const ADD_MACHINE: Command = {
  name: 'Add machine',
  label: 'machine',
  icon: 'plus',
  hint: typesHint(RENT),
  applies: ({ run }) => run.options.topology['cloud'] === true,
  act: ({ run }) => runInTerminal(run, RENT),
};

export const ADD_COMMANDS = [...ADD_WORKLOADS, ADD_MACHINE];

function hasVictims({ state, options: { topology } }: Run, { group, on }: OnMap): boolean {
  if (group === 'cloud') return !state.getState().isEmptyStart;
  // Nothing runs in the Pods of light nodes.
  return topology['nodes'] !== 'light' || on.includes('machine') || on.includes('process');
}

export const faultCommand = ({ name, label, key, icon, accepts, described }: FaultKind): Command => ({
  name: `Fault: ${label}`,
  label,
  icon,
  hint: `Drag it onto ${accepts}, or click it and then the target`,
  key: key.toUpperCase(),
  letter: 'arms',
  applies: (context) => hasCluster(context) && hasVictims(context.run, described.onMap),
  drag: ({ run }, press) => startFaultDrag(run, name, press),
  act({ run }) {
    armFault(run, name);
    return () => disarm(run);
  },
});

const ALL_FAULTS = 'all-faults';

export const useShowsAllFaults = create<boolean>()(() => recall(ALL_FAULTS) === 'open');

export const showAllFaults = (showsAll: boolean): Command => ({
  name: showsAll ? 'Keep all faults in the toolbar' : 'Keep three faults in the toolbar',
  act() {
    remember(ALL_FAULTS, showsAll ? 'open' : 'closed');
    useShowsAllFaults.setState(showsAll, true);
  },
});

const APPLY_FAULT: Command = {
  name: 'Apply the chosen fault to the focused target',
  key: 'Enter',
  applies({ run }, event) {
    // Enter on a button of a panel presses it.
    const isInMap = event?.target instanceof Element && event.target.closest('button:not([data-target])') === null;
    return isInMap && run.view.getState().armed !== undefined && keyboardTarget(run) !== undefined;
  },
  act({ run }) {
    const [{ armed }, target] = [run.view.getState(), keyboardTarget(run)];
    if (armed !== undefined && target !== undefined) applyFault(run, armed, target);
  },
};

export const PALETTE_COMMANDS: readonly Command[] = [
  ...FAULTS.map(faultCommand),
  APPLY_FAULT,
  HEAL_ALL,
  ...SURPRISES,
  ...ADD_COMMANDS,
];
