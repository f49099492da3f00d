import { deepClone } from '../../../lib/json.ts';
import { goQuote } from '../../text/go-quote.ts';
import type { Command, Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { messageOf } from '../failure.ts';
import { log } from '../log.ts';
import { APPLY_FLAGS, readDryRun, UNSUPPORTED_APPLY_FLAGS, UPDATE_FLAGS } from '../release/flags.ts';
import { runHooks } from '../release/hooks.ts';
import { deleteObjects, releaseTargets, updateObjects, type Target } from '../release/objects.ts';
import { warnOfClientSideApply } from '../release/prepare.ts';
import { timestamp, type Release } from '../release/release.ts';
import { createRevision, deployedIn, NOT_FOUND, readHistory, saveRevision } from '../release/storage.ts';
import { waitIfRequested } from '../release/wait.ts';

export const rollback: Command = {
  name: 'rollback',
  short: 'deploy an earlier revision again, by default the previous one',
  usage: '<RELEASE> [REVISION]',
  arity: [1, Infinity],
  flags: [...APPLY_FLAGS, ...UPDATE_FLAGS],
  unsupportedFlags: UNSUPPORTED_APPLY_FLAGS,
  async run(context) {
    const [name = '', revision = '0'] = context.args;
    if (!/^[-+]?\d+$/.test(revision))
      throw new HelmError(
        `could not convert revision to a number: strconv.Atoi: parsing ${goQuote(revision)}: invalid syntax`,
      );
    const dryRun = readDryRun(context);
    const history = await readHistory(context, name);
    const current = history.at(-1);
    if (current === undefined) throw new HelmError(NOT_FOUND);
    const version = Number(revision) || current.version - 1;
    const earlier = history.find((release) => release.version === version);
    if (earlier === undefined) throw new HelmError(`release has no ${version} version`);
    if (dryRun === 'none') await rollBack(context, history, current, earlier);
    context.out('Rollback was a success! Happy Helming!\n');
  },
};

/** As in Helm, a failed hook or Ctrl-C leaves the new revision in `pending-rollback`. */
export async function rollBack(
  context: Context,
  history: readonly Release[],
  current: Release,
  earlier: Release,
): Promise<void> {
  const { name } = current;
  warnOfClientSideApply(context, earlier);
  const release: Release = {
    ...deepClone(earlier),
    info: {
      first_deployed: current.info.first_deployed,
      last_deployed: timestamp(context),
      description: `Rollback to ${earlier.version}`,
      status: 'pending-rollback',
      notes: earlier.info.notes,
    },
    version: current.version + 1,
    apply_method: 'ssa',
  };
  await createRevision(context, release, history);
  const existing = await releaseTargets(context, current, 'current release');
  const targets = await releaseTargets(context, release, 'new release');
  await runHooks(context, release, 'pre-rollback');
  const created: Target[] = [];
  await updateObjects(context, existing, targets, created).catch(async (error) => {
    const description = `Rollback "${name}" failed: ${messageOf(error)}`;
    log(context, 'WARN', description);
    await saveRevision(context, current, 'superseded');
    await saveRevision(context, release, 'failed', description);
    if (context.flags.bool('cleanup-on-fail')) await deleteObjects(context, created);
    throw error;
  });
  await waitIfRequested(context, targets).catch(async (error) => {
    await saveRevision(context, release, 'failed', `Release "${name}" failed: ${messageOf(error)}`);
    throw new HelmError(`release ${name} failed: ${messageOf(error)}`);
  });
  await runHooks(context, release, 'post-rollback');
  for (const deployed of deployedIn(history)) await saveRevision(context, deployed, 'superseded');
  await saveRevision(context, release, 'deployed');
}
