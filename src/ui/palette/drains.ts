// A drain has no fault to heal, so its chip interrupts kubectl and uncordons the node.
import { drainCommand } from '../../contracts/drain-command.ts';
import { shellWord } from '../../lib/shell-word.ts';
import { storedUnder } from '../../observe/selectors/stored-under.ts';
import { nameIn, PREFIX, readAs } from '../../observe/store/stored.ts';
import type { Command } from '../commands/registry.ts';
import { inputs } from '../session/inputs.ts';
import type { Run } from '../session/run.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { useRun, useTrace } from '../session/use-run.ts';

/** A command for each node that a Drain has left cordoned. Other cordons, such as a snapshot's, get none. */
export function useDrainEndings(): Command[] {
  const run = useRun();
  const nodes = useTrace(({ model: { world, history } }) => {
    const cordoned = storedUnder(world, PREFIX.nodes).flatMap((stored) =>
      readAs('nodes', stored).spec?.unschedulable ? nameIn(stored.key) : [],
    );
    const wasDrained = (node: string): boolean =>
      history.commands.items.some(({ action }) => action.by === 'terminal' && action.line.includes(drainCommand(node)));
    return cordoned.filter(wasDrained).join(' ');
  });
  const drained = nodes === '' ? [] : nodes.split(' ');
  const running = useTrace(() => drained.filter((node) => terminalsDraining(run, node).length > 0).join(' '));
  return drained.map((node) => ({
    name: `${running.split(' ').includes(node) ? 'Stop the drain and uncordon' : 'Uncordon'}: ${node}`,
    act: ({ run }) => void endDrain(run, node),
  }));
}

/** In an experiment, the drain may have finished in only one of the clusters. */
function terminalsDraining(run: Run, node: string): number[] {
  return run.view.getState().sessions.filter((session) =>
    (run.peers ?? [run]).some(({ terminals }) => {
      const turn = terminals.lastTurn(session);
      return typeof turn === 'object' && turn.message.kind === 'echo' && turn.message.text.includes(drainCommand(node));
    }),
  );
}

async function endDrain(shown: Run, node: string): Promise<void> {
  const line = `kubectl uncordon ${shellWord(node)}`;
  const run = shown.acting(inputs.line(0, line));
  if (run === undefined) return;
  await run.state.getState().arriving?.done;
  for (const session of terminalsDraining(run, node)) await run.control.interrupt(session);
  runInTerminal(run, [line]);
}
