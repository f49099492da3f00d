import { hasCluster, type Command, type CommandContext } from '../commands/registry.ts';
import { BREAK_SECRETLY } from '../mystery/mystery-command.ts';

const hasMonkey = ({ run }: CommandContext): boolean =>
  [...run.trace.getState().live.model.world.faults.values()].some(({ fault }) => fault === 'monkey');

const MONKEY: Command = {
  name: 'Chaos monkey',
  icon: 'dice',
  description: 'Injects random faults until you switch it off',
  applies: hasCluster,
  isChecked: hasMonkey,
  act(context) {
    if (hasMonkey(context)) void context.run.control.fault('heal monkey');
    else context.run.view.getState().set({ dialog: 'monkey' });
  },
};

export const TRY_EVERY_FAULT: Command = {
  name: 'Try every node and zone',
  icon: 'power',
  description: 'Simulates each outage and drain, the riskiest first',
  applies: ({ run }) => run.options.topology['snapshot'] !== undefined,
  act: ({ page }) => void import('../drill/try-every-fault.ts').then(({ tryEveryFault }) => tryEveryFault(page)),
};

/** The commands that let Kubarium choose the fault. They end the fault menu. */
export const SURPRISES: readonly Command[] = [TRY_EVERY_FAULT, MONKEY, BREAK_SECRETLY].map((command) => ({
  ...command,
  // Their dialogs and questions need the ordinary page.
  applies: (context) => context.run.peers === undefined && command.applies?.(context) !== false,
}));
