import { SECOND } from '../../../lib/time.ts';
import { goQuote } from '../../text/go-quote.ts';
import { chartCrds } from '../chart/render.ts';
import type { Command, Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { failWith, messageOf } from '../failure.ts';
import { expandFlag } from '../flag-template.ts';
import { log } from '../log.ts';
import { OUTPUT_FLAG } from '../output.ts';
import { cancellable, serverVersion } from '../release/client.ts';
import { INSTALL_FLAGS, readDryRun, shouldRollBack, UNSUPPORTED_DEPLOY_FLAGS, type DryRun } from '../release/flags.ts';
import { runHooks } from '../release/hooks.ts';
import { adopt, buildTargets, createObjects, releaseTargets, updateObjects } from '../release/objects.ts';
import { pendingRelease, readPlan, renderPlan, type Plan } from '../release/prepare.ts';
import { printRelease } from '../release/print.ts';
import { readiness } from '../release/readiness.ts';
import { nameProblem, type Release } from '../release/release.ts';
import { createRevision, readHistory, saveRevision } from '../release/storage.ts';
import { waitIfRequested, waitUntil } from '../release/wait.ts';
import { uninstallRelease } from './uninstall.ts';

export const install: Command = {
  name: 'install',
  short: 'install a chart as a new release',
  usage: '[NAME] [CHART]',
  arity: [1, Infinity],
  flags: [...INSTALL_FLAGS, OUTPUT_FLAG],
  unsupportedFlags: UNSUPPORTED_DEPLOY_FLAGS,
  async run(context) {
    const release = await installRelease(context, readDryRun(context)).catch(failWith('INSTALLATION FAILED'));
    printRelease(context, release);
  },
};

export async function planInstall(context: Context, dryRun: DryRun, defaultName?: string): Promise<Plan> {
  const plan = await readPlan(context, releaseName(context, defaultName), context.args.at(-1) ?? '', dryRun);
  if (dryRun !== 'client') await serverVersion(context).catch(failWith('cluster reachability check failed'));
  const problem = nameProblem(plan.name);
  if (problem !== undefined) rejectName(context, `release name ${goQuote(plan.name)}: ${problem}`);
  return plan;
}

function releaseName(context: Context, defaultName: string | undefined): string {
  const { args, flags, task } = context;
  const [first = ''] = args;
  const hasTemplate = flags.string('name-template') !== '';
  if (args.length > 2)
    throw new HelmError(`expected at most two arguments, unexpected arguments: ${args.slice(2).join(', ')}`);
  if (args.length === 2) {
    if (flags.bool('generate-name')) throw new HelmError('cannot set --generate-name and also specify a name');
    if (hasTemplate) throw new HelmError('cannot set --name-template and also specify a name');
    return first;
  }
  if (hasTemplate) return expandFlag(context, 'name-template', null);
  if (defaultName !== undefined) return defaultName;
  if (!flags.bool('generate-name')) throw new HelmError('must either provide a name or specify --generate-name');
  const fileName = first.split('/').filter(Boolean).at(-1) ?? '';
  return `${fileName.split('.')[0] || 'chart'}-${Math.floor(task.env.now() / SECOND)}`;
}

function rejectName(context: Context, error: string): never {
  log(context, 'ERROR', 'release name check failed', { error });
  throw new HelmError(`release name check failed: ${error}`);
}

export async function installRelease(context: Context, dryRun: DryRun): Promise<Release> {
  const { flags } = context;
  const plan = await planInstall(context, dryRun);
  const last = dryRun === 'none' ? (await readHistory(context, plan.name)).at(-1) : undefined;
  const mayReplace = flags.bool('replace') || flags.bool('install');
  if (last !== undefined && !(mayReplace && ['failed', 'uninstalled'].includes(last.info.status)))
    rejectName(context, 'cannot reuse a name that is still in use');
  if (dryRun !== 'client' && !flags.bool('skip-crds')) await installCrds(context, plan);
  const rendered = await renderPlan(context, plan);
  const release = { ...pendingRelease(context, plan, rendered), version: (last?.version ?? 0) + 1 };
  if (dryRun === 'client') return release;
  const targets = await releaseTargets(context, release, 'release');
  const adopted = await adopt(context, release, targets).catch(failWith('unable to continue with install'));
  if (dryRun === 'server') return release;

  if (flags.bool('create-namespace')) await createNamespace(context);
  if (last?.info.status === 'uninstalled') await saveRevision(context, last, 'superseded', 'superseded by new release');
  await createRevision(context, release, []);
  await cancellable(context, release.name, async (scope) => {
    await runHooks(scope, release, 'pre-install').catch(failWith('failed pre-install'));
    await (adopted.length === 0 ? createObjects(scope, targets) : updateObjects(scope, adopted, targets));
    await waitIfRequested(scope, targets);
    await runHooks(scope, release, 'post-install').catch(failWith('failed post-install'));
  }).catch((error) => failInstall(context, release, messageOf(error)));
  await saveRevision(context, release, 'deployed', flags.string('description') || 'Install complete');
  return release;
}

async function failInstall(context: Context, release: Release, error: string): Promise<never> {
  const { name } = release;
  await saveRevision(context, release, 'failed', `Release "${name}" failed: ${error}`);
  if (!shouldRollBack(context)) throw new HelmError(error);
  await uninstallRelease(context, await readHistory(context, name), release).catch(
    failWith(`an error occurred while uninstalling the release. original install error: ${error}`),
  );
  throw new HelmError(
    `release ${name} failed, and has been uninstalled due to rollback-on-failure being set: ${error}`,
  );
}

/** This comes before rendering, so that `.Capabilities` and `lookup` know the new kinds. */
async function installCrds(context: Context, { chart, values, dryRun }: Plan): Promise<void> {
  const crds = chartCrds(chart, values);
  if (crds.length > 0 && dryRun !== 'none')
    return log(
      context,
      'WARN',
      'This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies.',
    );
  for (const { source, text } of crds) {
    const fail = failWith(`failed to install CRD ${source.slice(source.lastIndexOf('crds/'))}`);
    const targets = await buildTargets(context, text).catch(fail);
    await createObjects(context, targets, context.flags.bool('force-conflicts')).catch(fail);
    await waitUntil(context, targets, readiness);
  }
}

async function createNamespace(context: Context): Promise<void> {
  const name = context.namespace;
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { name } } };
  await createObjects(context, await buildTargets(context, JSON.stringify(namespace)));
}
