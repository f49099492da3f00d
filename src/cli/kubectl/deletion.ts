import type { Context } from './command.ts';
import type { DryRun } from './dry-run.ts';
import { CliError } from './errors.ts';
import { BOOLEANS, isTrue } from './flags.ts';
import type { Obj } from './server.ts';

/** The body of a DELETE. The server ignores query parameters if there is a body. A negative period means the object's own. */
export function deleteOptions(propagationPolicy: string, gracePeriodSeconds = -1, dryRun: DryRun = 'none'): Obj {
  return {
    kind: 'DeleteOptions',
    apiVersion: 'v1',
    ...(gracePeriodSeconds >= 0 ? { gracePeriodSeconds } : {}),
    propagationPolicy,
    ...(dryRun === 'server' ? { dryRun: ['All'] } : {}),
  };
}

/** Validates --cascade, and warns about a boolean value. Models parseCascadingFlag. */
export function checkCascade(context: Context): void {
  const value = context.flags.string('cascade');
  const instead = propagationOf(value).toLowerCase();
  if (BOOLEANS.has(value))
    context.err(
      `warning: --cascade=${value} is deprecated (boolean value) and can be replaced with --cascade=${instead}.\n`,
    );
}

/** The propagation policy of --cascade. */
export function propagationOf(cascade: string): string {
  if (BOOLEANS.has(cascade)) return isTrue(cascade) ? 'Background' : 'Orphan';
  switch (cascade) {
    case 'background':
      return 'Background';
    case 'orphan':
      return 'Orphan';
    case 'foreground':
      return 'Foreground';
    default:
      throw new CliError(`invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`);
  }
}
