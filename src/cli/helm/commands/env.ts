import { compareStrings } from '../../../lib/order.ts';
import type { Command } from '../command.ts';
import { FLAG_VARIABLES, helmPaths } from '../environment.ts';

export const env: Command = {
  name: 'env',
  short: 'print the environment variables that Helm uses',
  arity: [0, 1],
  run({ task, flags, namespace, args: [name], out }) {
    const variables = new Map<string, string>([
      ...Object.entries(helmPaths(task)),
      ...Object.entries(FLAG_VARIABLES).map(([variable, flag]) => [variable, flags.string(flag)] as const),
      ['HELM_BIN', 'helm'],
      ['HELM_DEBUG', String(flags.bool('debug'))],
      ['HELM_MAX_HISTORY', task.vars.get('HELM_MAX_HISTORY') || '10'],
      ['HELM_NAMESPACE', namespace],
    ]);
    const lines = [...variables].map(([variable, value]) => `${variable}="${value}"\n`);
    out(name === undefined ? lines.sort(compareStrings).join('') : `${variables.get(name) ?? ''}\n`);
  },
};
