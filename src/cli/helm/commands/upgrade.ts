import { coalesceTables } from '../chart/coalesce.ts';
import { valuesFromJson } from '../chart/values.ts';
import type { Command, Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { failWith, messageOf } from '../failure.ts';
import { log } from '../log.ts';
import { OUTPUT_FLAG } from '../output.ts';
import { cancellable } from '../release/client.ts';
import { DEPLOY_FLAGS, readDryRun, shouldRollBack, UNSUPPORTED_DEPLOY_FLAGS, UPDATE_FLAGS } from '../release/flags.ts';
import { runHooks } from '../release/hooks.ts';
import { clusterCapabilities } from '../release/lookup.ts';
import { adopt, deleteObjects, difference, releaseTargets, updateObjects, type Target } from '../release/objects.ts';
import { pendingRelease, readPlan, renderPlan, warnOfClientSideApply, type Plan } from '../release/prepare.ts';
import { printRelease } from '../release/print.ts';
import { allValues, type Release } from '../release/release.ts';
import { createRevision, deployedIn, readHistory, saveRevision } from '../release/storage.ts';
import { waitIfRequested } from '../release/wait.ts';
import { installRelease } from './install.ts';
import { rollBack } from './rollback.ts';

export const upgrade: Command = {
  name: 'upgrade',
  short: 'move a release to another chart version or other values',
  usage: '[RELEASE] [CHART]',
  arity: [2, 2],
  flags: [
    ...DEPLOY_FLAGS,
    ...UPDATE_FLAGS,
    OUTPUT_FLAG,
    { name: 'install', short: 'i', type: 'bool', usage: "install the release if it doesn't exist yet" },
    { name: 'reset-then-reuse-values', type: 'bool', usage: "keep your earlier values, on the new chart's defaults" },
    { name: 'reset-values', type: 'bool', usage: 'drop your earlier values' },
    { name: 'reuse-values', type: 'bool', usage: "keep your earlier values and the old chart's defaults" },
  ],
  unsupportedFlags: UNSUPPORTED_DEPLOY_FLAGS,
  async run(context) {
    const { flags, out } = context;
    const [name = '', reference = ''] = context.args;
    const dryRun = readDryRun(context);
    const isTable = flags.string('output') === 'table';
    if (flags.bool('install')) {
      const last = (await readHistory(context, name)).at(-1);
      if (last === undefined || last.info.status === 'uninstalled') {
        if (isTable) out(`Release "${name}" does not exist. Installing it now.\n`);
        return printRelease(context, await installRelease(context, dryRun));
      }
    }
    const plan = await readPlan(context, name, reference, dryRun);
    const release = await upgradeRelease(context, plan).catch(failWith('UPGRADE FAILED'));
    if (isTable) out(`Release "${name}" has been upgraded. Happy Helming!\n`);
    printRelease(context, release);
  },
};

async function upgradeRelease(context: Context, requested: Plan): Promise<Release> {
  const { name, dryRun } = requested;
  const history = await readHistory(context, name);
  const last = history.at(-1);
  if (last?.info.status.startsWith('pending-'))
    throw new HelmError('another operation (install/upgrade/rollback) is in progress');
  const current = deployedIn(history).at(-1) ?? last;
  if (last === undefined || current === undefined || current.info.status.startsWith('uninstall'))
    throw new HelmError(`"${name}" has no deployed releases`);
  warnOfClientSideApply(context, last);
  const plan = withEarlierValues(context, requested, current);
  const rendered = await renderPlan(context, plan, {
    release: { name, namespace: context.namespace, revision: last.version + 1, isUpgrade: true },
    // Unlike an install, an upgrade sees the cluster's capabilities even in a client-side dry run.
    ...(dryRun === 'client' ? await clusterCapabilities(context) : {}),
  });
  const release = pendingRelease(context, plan, rendered, last);
  const targets = await releaseTargets(context, release, 'new release');
  const existing = await releaseTargets(context, current, 'current release');
  const adopted = await adopt(context, release, difference(targets, existing)).catch(
    failWith('unable to continue with update'),
  );
  if (dryRun !== 'none') return release;

  await createRevision(context, release, history);
  const created: Target[] = [];
  await cancellable(context, name, async (scope) => {
    await runHooks(scope, release, 'pre-upgrade').catch(failWith('pre-upgrade hooks failed'));
    await updateObjects(scope, [...existing, ...adopted], targets, created);
    await waitIfRequested(scope, targets);
    await runHooks(scope, release, 'post-upgrade').catch(failWith('post-upgrade hooks failed'));
  }).catch((error) => failUpgrade(context, release, created, messageOf(error)));
  await saveRevision(context, current, 'superseded');
  await saveRevision(context, release, 'deployed', context.flags.string('description') || 'Upgrade complete');
  return release;
}

/** Without any flag, Helm keeps the earlier values only if the user passes no new ones. */
function withEarlierValues({ flags, client }: Context, plan: Plan, current: Release): Plan {
  if (flags.bool('reset-values')) return plan;
  const values = coalesceTables(plan.values, valuesFromJson(current.config ?? {}));
  if (flags.bool('reuse-values'))
    return { ...plan, values, chart: { ...plan.chart, values: allValues(current, client) } };
  return flags.bool('reset-then-reuse-values') || plan.values.size === 0 ? { ...plan, values } : plan;
}

async function failUpgrade(context: Context, release: Release, created: Target[], error: string): Promise<never> {
  const { name } = release;
  const original = `original upgrade error: ${error}`;
  log(context, 'WARN', 'upgrade failed', { name, error });
  await saveRevision(context, release, 'failed', `Upgrade "${name}" failed: ${error}`);
  if (context.flags.bool('cleanup-on-fail'))
    await deleteObjects(context, created).catch(failWith(`an error occurred while cleaning up resources. ${original}`));
  if (!shouldRollBack(context)) throw new HelmError(error);
  const history = await readHistory(context, name).catch(
    failWith(`an error occurred while finding last successful release. ${original}`),
  );
  const lastGood = history.filter(({ info }) => ['deployed', 'superseded'].includes(info.status)).at(-1);
  if (lastGood === undefined)
    throw new HelmError(`unable to find a previously successful release when attempting to rollback. ${original}`);
  await rollBack(context, history, release, lastGood).catch(
    failWith(`an error occurred while rolling back the release. ${original}`),
  );
  throw new HelmError(
    `release ${name} failed, and has been rolled back due to rollback-on-failure being set: ${error}`,
  );
}
