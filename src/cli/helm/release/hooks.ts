import { compareStrings } from '../../../lib/order.ts';
import { annotationsOf } from '../../kubectl/object.ts';
import type { Context } from '../command.ts';
import { failWith } from '../failure.ts';
import { log } from '../log.ts';
import { buildTargets, createObjects, deleteObjects } from './objects.ts';
import { completion } from './readiness.ts';
import { timestamp, type Release, type StoredHook } from './release.ts';
import { saveRevision } from './storage.ts';
import { waitForDeletion, waitUntil } from './wait.ts';

const LOG_POLICY = 'helm.sh/hook-output-log-policy';

/** In the order in which they run. */
export function hooksFor({ hooks }: Release, event: string): StoredHook[] {
  return (hooks ?? [])
    .filter(({ events }) => events.includes(event))
    .sort((a, b) => (a.weight ?? 0) - (b.weight ?? 0) || compareStrings(a.name, b.name));
}

/** Stops at the first failure. Hooks are deleted only at the end, because a later one may need an earlier one. */
export async function runHooks(
  context: Context,
  release: Release,
  event: string,
  hooks = hooksFor(release, event),
  beforeCleanup?: () => Promise<void>,
): Promise<void> {
  if (context.flags.bool('no-hooks')) return;
  const started: StoredHook[] = [];
  try {
    for (const hook of hooks) {
      started.unshift(hook);
      await runHook(context, release, event, hook);
    }
  } finally {
    await beforeCleanup?.();
    for (const hook of started) await deleteByPolicy(context, hook, `hook-${hook.last_run.phase}`.toLowerCase());
  }
}

async function runHook(context: Context, release: Release, event: string, hook: StoredHook): Promise<void> {
  hook.delete_policies ??= ['before-hook-creation'];
  await deleteByPolicy(context, hook, 'before-hook-creation');
  const targets = await buildTargets(context, hook.manifest).catch(
    failWith(`unable to build kubernetes object for ${event} hook ${hook.path}`),
  );
  if (targets.some(({ object }) => LOG_POLICY in annotationsOf(object)))
    log(context, 'WARN', `Kubarium does not simulate ${LOG_POLICY}`, { hook: hook.name });
  const startedAt = timestamp(context);
  hook.last_run = { started_at: startedAt, phase: 'Running' };
  await saveRevision(context, release);
  let phase = 'Failed';
  try {
    await createObjects(context, targets).catch(failWith(`warning: Hook ${event} ${hook.path} failed`));
    await waitUntil(context, targets, completion);
    phase = 'Succeeded';
  } finally {
    hook.last_run = { started_at: startedAt, completed_at: timestamp(context), phase };
  }
}

async function deleteByPolicy(context: Context, hook: StoredHook, policy: string): Promise<void> {
  // Deleting a CRD would delete all of its custom resources too.
  if (hook.kind === 'CustomResourceDefinition' || hook.delete_policies?.includes(policy) !== true) return;
  const targets = await buildTargets(context, hook.manifest).catch(
    failWith(`unable to build kubernetes object for deleting hook ${hook.path}`),
  );
  await deleteObjects(context, targets);
  await waitForDeletion(context, targets);
}
