// The flags that several release commands share.
import { BOOLEANS, isTrue, type FlagSpec } from '../../kubectl/flags.ts';
import { goQuote } from '../../text/go-quote.ts';
import { CHART_FLAGS, UNSUPPORTED_CHART_FLAGS, VALUE_FLAGS } from '../chart-flags.ts';
import type { Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { log } from '../log.ts';

export const REVISION_FLAG: FlagSpec = { name: 'revision', type: 'int', usage: 'use this revision, not the latest' };
export const TIMEOUT_FLAG: FlagSpec = {
  name: 'timeout',
  type: 'duration',
  fallback: '5m0s',
  usage: 'the time limit for each hook and each wait',
};

export const HOOK_FLAGS: readonly FlagSpec[] = [
  TIMEOUT_FLAG,
  { name: 'no-hooks', type: 'bool', usage: "skip the chart's hooks" },
  { name: 'wait', type: 'string', bare: 'watcher', usage: 'wait for the objects, up to --timeout', check: checkWait },
];

function checkWait(strategy: string): string | undefined {
  if (['watcher', 'hookOnly', 'true', 'false'].includes(strategy)) return undefined;
  if (strategy === 'legacy') return 'Kubarium does not simulate the legacy strategy';
  return `invalid wait input ${goQuote(strategy)}. Valid inputs are watcher, hookOnly, and legacy`;
}

export const APPLY_FLAGS: readonly FlagSpec[] = [
  ...HOOK_FLAGS,
  { name: 'dry-run', type: 'string', bare: 'unset', usage: 'change nothing: client, or server to consult the cluster' },
  { name: 'force-conflicts', type: 'bool', usage: 'overwrite fields that another field manager owns' },
  { name: 'wait-for-jobs', type: 'bool', usage: 'with --wait, also wait for Jobs to complete' },
];
export const UNSUPPORTED_APPLY_FLAGS = ['force', 'force-replace'];

export const SERVER_SIDE_FLAG: FlagSpec = {
  name: 'server-side',
  type: 'string',
  usage: 'use server-side apply, which is the default',
  check: (value) =>
    value === 'auto' || isTrue(value) ? undefined : 'Kubarium does not simulate client-side apply in Helm',
};

export const UPDATE_FLAGS: readonly FlagSpec[] = [
  SERVER_SIDE_FLAG,
  { name: 'cleanup-on-fail', type: 'bool', usage: 'after a failure, delete the objects that this revision created' },
  { name: 'history-max', type: 'int', fallback: '10', usage: 'how many revisions to keep, or 0 for all' },
];

export const DEPLOY_FLAGS: readonly FlagSpec[] = [
  ...CHART_FLAGS,
  ...VALUE_FLAGS,
  ...APPLY_FLAGS,
  { name: 'atomic', type: 'bool', deprecated: 'use --rollback-on-failure instead' },
  { name: 'create-namespace', type: 'bool', usage: "create the release's namespace when installing" },
  { name: 'dependency-update', type: 'bool', usage: 'fetch missing dependencies first' },
  { name: 'description', type: 'string', usage: "the revision's description in the history" },
  { name: 'hide-notes', type: 'bool', usage: "don't print the chart's notes" },
  { name: 'hide-secret', type: 'bool', usage: 'leave Secrets out of the output of a dry run' },
  { name: 'labels', short: 'l', type: 'pairs', usage: 'labels for the release, as in team=shop' },
  { name: 'rollback-on-failure', type: 'bool', usage: 'undo the change if it fails; implies --wait' },
  { name: 'skip-crds', type: 'bool', usage: "don't install the files in crds/" },
  { name: 'skip-schema-validation', type: 'bool', usage: "don't check the values against values.schema.json" },
  { name: 'take-ownership', type: 'bool', usage: "adopt existing objects that don't belong to this release" },
];
export const UNSUPPORTED_DEPLOY_FLAGS = [
  ...UNSUPPORTED_CHART_FLAGS,
  ...UNSUPPORTED_APPLY_FLAGS,
  ...['disable-openapi-validation', 'enable-dns', 'post-renderer', 'post-renderer-args', 'render-subchart-notes'],
];

export const INSTALL_FLAGS: readonly FlagSpec[] = [
  ...DEPLOY_FLAGS,
  { ...SERVER_SIDE_FLAG, type: 'bool' },
  { name: 'generate-name', short: 'g', type: 'bool', usage: 'name the release after the chart and the time' },
  { name: 'name-template', type: 'string', usage: "a template for the release's name" },
  { name: 'replace', type: 'bool', usage: 'reuse the name of a failed or uninstalled release' },
];

export const shouldRollBack = ({ flags }: Context): boolean =>
  flags.bool('rollback-on-failure') || flags.bool('atomic');

export const shouldWait = (context: Context): boolean =>
  ['watcher', 'true'].includes(context.flags.string('wait')) || shouldRollBack(context);

export type DryRun = 'none' | 'client' | 'server';

export function readDryRun(context: Context): DryRun {
  const value = context.flags.changed('dry-run') ? context.flags.string('dry-run') : 'none';
  if (value === 'none' || value === 'client' || value === 'server') return value;
  if (value === 'unset') {
    log(context, 'WARN', "--dry-run is deprecated and should be replaced with '--dry-run=client'");
    return 'client';
  }
  if (!BOOLEANS.has(value))
    throw new HelmError(`invalid dry-run value (${goQuote(value)}). Must be "none", "server", or "client"`);
  const mode = isTrue(value) ? 'client' : 'none';
  log(context, 'WARN', `boolean '--dry-run=${value}' flag is deprecated and must be replaced with '--dry-run=${mode}'`);
  return mode;
}
