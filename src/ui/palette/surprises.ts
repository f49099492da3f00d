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

/** The commands that let Kubarium choose the fault. They end the fault menu. */
export const SURPRISES: readonly Command[] = [MONKEY, BREAK_SECRETLY].map((command) => ({
  ...command,
  // Their dialogs and questions need the ordinary page.
  applies: (context) => context.run.peers === undefined && command.applies?.(context) !== false,
}));
