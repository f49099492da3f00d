import { klogLine } from '../../lib/klog.ts';
import type { Context } from './command.ts';
import { CliError } from './errors.ts';
import { BOOLEANS, isTrue, type FlagSpec } from './flags.ts';

export type DryRun = 'none' | 'client' | 'server';

export const DRY_RUN_FLAG: FlagSpec = {
  name: 'dry-run',
  type: 'string',
  fallback: 'none',
  bare: 'unchanged',
  usage: 'none, server or client. client: only print the object; server: send it without keeping it.',
};

/** Commands ask for the strategy several times but print the warning once. */
const warned = new WeakSet<Context>();

/** Models cmdutil.GetDryRunStrategy. */
export function dryRunOf(context: Context): DryRun {
  const value = context.flags.has('dry-run') ? context.flags.string('dry-run') : 'none';
  if (value === 'client' || value === 'server' || value === 'none') return value;
  const isBare = value === 'unchanged';
  if (!isBare && !BOOLEANS.has(value))
    throw new CliError(`Invalid dry-run value (${value}). Must be "none", "server", or "client".`);
  const strategy = isBare || isTrue(value) ? 'client' : 'none';
  const what = isBare ? '--dry-run is deprecated' : `--dry-run=${value} is deprecated (boolean value)`;
  const place = `helpers.go:${isBare ? 719 : strategy === 'client' ? 733 : 736}`;
  const text = `${what} and can be replaced with --dry-run=${strategy}.`;
  if (!warned.has(context)) context.err(klogLine('W', context.io.now(), 1, place, text));
  warned.add(context);
  return strategy;
}

/** `created`, with a suffix in a dry run. */
export function operationText(operation: string, dryRun: DryRun): string {
  return dryRun === 'none' ? operation : `${operation} (${dryRun === 'client' ? 'dry run' : 'server dry run'})`;
}

export function dryRunQuery(dryRun: DryRun): string | undefined {
  return dryRun === 'server' ? 'All' : undefined;
}

export const VALIDATE_FLAG: FlagSpec = {
  name: 'validate',
  type: 'string',
  fallback: 'strict',
  bare: 'strict',
  usage: 'strict (or true), warn, ignore (or false): what to do about unknown and duplicate fields.',
};

/** The server's `fieldValidation` parameter. Models cmdutil.GetValidationDirective. */
export function fieldValidationOf(context: Context): 'Strict' | 'Warn' | 'Ignore' {
  const value = context.flags.string('validate');
  if (value === 'strict' || value === 'true') return 'Strict';
  if (value === 'warn') return 'Warn';
  if (value === 'ignore' || value === 'false') return 'Ignore';
  throw new CliError(
    `invalid - validate option ${JSON.stringify(value)}; must be one of: strict (or true), warn, ignore (or false)`,
  );
}
