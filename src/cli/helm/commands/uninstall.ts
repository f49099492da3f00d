import type { Command, Context } from '../command.ts';
import { HelmError } from '../errors.ts';
import { failWith, messageOf } from '../failure.ts';
import { HOOK_FLAGS, shouldWait } from '../release/flags.ts';
import { runHooks } from '../release/hooks.ts';
import { buildTargets, deleteObjects, difference, isKept, type Target } from '../release/objects.ts';
import { timestamp, type Release } from '../release/release.ts';
import { deleteRevisions, deployedIn, NOT_FOUND, readHistory, saveRevision } from '../release/storage.ts';
import { waitForDeletion } from '../release/wait.ts';

const PROPAGATION_POLICIES = new Map(['Background', 'Foreground', 'Orphan'].map((name) => [name.toLowerCase(), name]));

export const uninstall: Command = {
  name: 'uninstall',
  aliases: ['del', 'delete', 'un'],
  short: "delete a release's objects and its history",
  usage: 'RELEASE_NAME [...]',
  arity: [1, Infinity],
  flags: [
    ...HOOK_FLAGS,
    { name: 'cascade', type: 'string', fallback: 'background', usage: 'background, foreground or orphan' },
    { name: 'description', type: 'string', usage: 'the description to keep in the history' },
    { name: 'dry-run', type: 'bool', usage: 'change nothing' },
    { name: 'ignore-not-found', type: 'bool', usage: "succeed even if the release doesn't exist" },
    { name: 'keep-history', type: 'bool', usage: 'keep the revisions, so that you can still roll back' },
  ],
  async run(context) {
    const { flags, out } = context;
    const cascade = flags.string('cascade');
    if (!PROPAGATION_POLICIES.has(cascade))
      throw new HelmError(`invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`);
    for (const name of context.args) {
      const history = await readHistory(context, name);
      const last = history.at(-1);
      if (last === undefined && !flags.bool('ignore-not-found'))
        throw new HelmError(`uninstall: Release not loaded: ${name}: ${NOT_FOUND}`);
      const kept = last === undefined || flags.bool('dry-run') ? [] : await uninstallRelease(context, history, last);
      const lines = kept.map((target) => `[${target.resource.kind}] ${target.name}\n`);
      if (kept.length > 0) out(`These resources were kept due to the resource policy:\n${lines.join('')}\n`);
      out(`release "${name}" uninstalled\n`);
    }
  },
};

/** Returns the objects that their resource policy kept. */
export async function uninstallRelease(
  context: Context,
  history: readonly Release[],
  release: Release,
): Promise<Target[]> {
  const { flags } = context;
  if (release.info.status === 'uninstalled') {
    if (flags.bool('keep-history')) throw new HelmError(`the release named "${release.name}" is already deleted`);
    await deleteRevisions(context, history);
    return [];
  }
  release.info.deleted = timestamp(context);
  await saveRevision(context, release, 'uninstalling', 'Deletion in progress (or silently failed)');
  await runHooks(context, release, 'pre-delete');
  const fail = failWith(`failed to delete release: ${release.name}`);
  const targets = (await buildTargets(context, release.manifest).catch(fail)).reverse();
  const kept = targets.filter(({ object }) => isKept(object));
  const deleted = difference(targets, kept);
  await deleteObjects(context, deleted, PROPAGATION_POLICIES.get(flags.string('cascade'))).catch(fail);

  const errors: string[] = [];
  if (shouldWait(context)) await waitForDeletion(context, deleted).catch((error) => errors.push(messageOf(error)));
  await runHooks(context, release, 'post-delete').catch((error) => errors.push(messageOf(error)));
  if (flags.bool('keep-history')) {
    await saveRevision(context, release, 'uninstalled', flags.string('description') || 'Uninstallation complete');
    for (const deployed of deployedIn(history)) await saveRevision(context, deployed, 'superseded');
  } else await deleteRevisions(context, history).catch(failWith('uninstall: Failed to purge the release'));
  if (errors.length > 0)
    throw new HelmError(`uninstallation completed with ${errors.length} error(s): ${errors.join('; ')}`);
  return kept;
}
