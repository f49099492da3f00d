// Runs groups, conditions and loops.
import { MILLISECOND } from '../../sim/env.ts';
import { evaluate } from './arithmetic.ts';
import type { List, Node } from './ast.ts';
import type { ShellState } from './builtin.ts';
import { BUILTINS } from './builtins.ts';
import { evaluateCondition } from './conditional.ts';
import { Jump, type Streams } from './control.ts';
import { expandPattern, expandText, expandWords, type Expander } from './expand.ts';
import { BUSY_PAUSE, type Pace } from './pace.ts';
import { matchesPattern } from './pattern.ts';

/** After so many turns whose command fails at once, each turn waits. */
const QUICK_FAILURES = 200;
const QUICK = 10 * MILLISECOND;

type CompoundShell = Expander &
  ShellState & {
    status: number;
    readonly turns: Pace;
    runList(list: List, streams: Streams): Promise<number>;
    runSubshell(list: List, streams: Streams): Promise<number>;
    /** Runs a list whose failure does not end the script under `set -e`. */
    condition(list: List, streams: Streams): Promise<number>;
  };

export async function runCompound(
  shell: CompoundShell,
  node: Exclude<Node, { kind: 'simple' | 'function' }>,
  streams: Streams,
): Promise<number> {
  switch (node.kind) {
    case 'group':
      return shell.runList(node.body, streams);
    case 'subshell':
      return shell.runSubshell(node.body, streams);
    case 'if':
      for (const { condition, body } of node.branches) {
        if ((await shell.condition(condition, streams)) === 0) return shell.runList(body, streams);
      }
      shell.status = 0;
      return node.otherwise === undefined ? 0 : shell.runList(node.otherwise, streams);
    case 'arithmetic':
      return evaluate(await expandText(shell, node.expression), shell) === 0n ? 1 : 0;
    case 'while': {
      shell.status = 0;
      let isFirst = true;
      await loop(shell, async () => {
        if (!isFirst && node.step !== undefined) evaluate(await expandText(shell, node.step), shell);
        isFirst = false;
        if (((await shell.condition(node.condition, streams)) === 0) === node.until) return false;
        await shell.runList(node.body, streams);
        return true;
      });
      return shell.status;
    }
    case 'for': {
      const words = node.words === undefined ? [...shell.positional] : await expandWords(shell, node.words);
      shell.status = 0;
      let next = 0;
      await loop(shell, async () => {
        const word = words[next++];
        if (word === undefined) return false;
        shell.set(node.name, word);
        await shell.runList(node.body, streams);
        return true;
      });
      return shell.status;
    }
    case 'condition':
      return (await evaluateCondition(shell, node.condition, (args) => test(shell, args, streams))) ? 0 : 1;
    case 'case': {
      const subject = await expandText(shell, node.subject);
      for (const { patterns, body } of node.items) {
        for (const pattern of patterns) {
          if (matchesPattern(await expandPattern(shell, pattern), subject)) return shell.runList(body, streams);
        }
      }
      return 0;
    }
  }
}

async function test(shell: CompoundShell, args: readonly string[], streams: Streams): Promise<boolean> {
  return (await BUILTINS['test']?.(shell, args, streams)) === 0;
}

async function loop(shell: CompoundShell, turn: () => Promise<boolean>): Promise<void> {
  let status = 0;
  let failures = 0;
  for (;;) {
    await shell.turns.step();
    const from = shell.task.env.uptime();
    try {
      if (!(await turn())) break;
      status = shell.status;
      failures = status !== 0 && shell.task.env.uptime() - from < QUICK ? failures + 1 : 0;
      if (failures > QUICK_FAILURES) await shell.task.sleep(BUSY_PAUSE);
    } catch (error) {
      if (!(error instanceof Jump) || error.to === 'return') throw error;
      status = 0;
      if (--error.levels > 0) throw error;
      if (error.to === 'break') break;
    }
  }
  shell.turns.rest();
  shell.status = status;
}
