import { hasFeature } from '../../../../api/features.ts';
import { type Int64 } from '../../../../lib/json-int64.ts';
import { goQuote } from '../../../text/go-quote.ts';
import { deepEqual } from '../../../../lib/json.ts';
import type { Command, Context } from '../../command.ts';
import { pathTo } from '../../discovery.ts';
import { withoutHash } from '../../describe/workloads.ts';
import { writePodTemplate } from '../../describe/pod-parts.ts';
import { DescribeWriter } from '../../describe/writer.ts';
import { DRY_RUN_FLAG, dryRunOf, dryRunQuery, operationText } from '../../dry-run.ts';
import { CliError } from '../../errors.ts';
import { annotationsOf, bool, nameOf, record, str } from '../../object.ts';
import { OUTPUT_FLAGS, reporter } from '../../output.ts';
import type { Target } from '../../selection.ts';
import type { Obj } from '../../server.ts';
import { LAST_APPLIED } from '../../apply-object.ts';
import type { Revision } from './revisions.ts';
import { revisions } from './revisions.ts';
import { requireKind, REVISION, ROLLING_KINDS, ROLLOUT_FLAGS, visitWorkloads } from './targets.ts';

export const rolloutUndo: Command = {
  name: 'undo',
  short: 'Undo a previous rollout',
  usage: '(TYPE NAME | TYPE/NAME) [flags]',
  flags: [
    ...ROLLOUT_FLAGS,
    ...OUTPUT_FLAGS,
    DRY_RUN_FLAG,
    { name: 'to-revision', type: 'int', fallback: '0', usage: 'The revision to go back to; 0: the last one.' },
  ],
  async run(context) {
    await visitWorkloads(context, (object, target) => undo(context, object, target));
  },
};

/** A Deployment keeps these annotations when it takes a ReplicaSet's template. */
const KEPT = [
  LAST_APPLIED,
  REVISION,
  'deployment.kubernetes.io/revision-history',
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
  'deprecated.deployment.rollback.to',
];

/** Models the rollbackers of polymorphichelpers. */
async function undo(context: Context, object: Obj, target: Target): Promise<void> {
  if (hasFeature(context.io.release, 'KubectlUndoWarning') && LAST_APPLIED in annotationsOf(object))
    context.err(
      `Warning: resource ${target.resource.plural}/${target.name} was previously managed with 'kubectl apply'. Rolling back will not update the ${LAST_APPLIED} annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.\n`,
    );
  requireKind(target, ROLLING_KINDS, (kind) => `no rollbacker has been implemented for ${goQuote(kind)}`);
  const wanted = context.flags.int64('to-revision');
  if (wanted < 0) throw new CliError(`revision must be a non-negative integer: ${wanted}`);
  const dryRun = dryRunOf(context);
  const say = (operation: string): void => {
    const report = reporter(context, operationText(operation, dryRun));
    report.print(object);
    report.flush();
  };
  const chosen = await chosenRevision(context, object, wanted);
  if (dryRun === 'client') {
    const writer = new DescribeWriter();
    writePodTemplate(writer, chosen.template);
    return say(writer.raw());
  }
  if (bool(object, 'spec', 'paused')) {
    throw new CliError(
      `you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again`,
    );
  }
  const { patch } = chosen;
  const template = patch === undefined ? withoutHash(chosen.template) : chosen.template;
  if (deepEqual(template, record(object, 'spec', 'template'))) {
    return say(
      `skipped rollback (current template already matches revision ${patch === undefined ? chosen.number : wanted})`,
    );
  }
  await context.server.json('PATCH', pathTo(target.resource, target.namespace, target.name), {
    query: { dryRun: dryRunQuery(dryRun) },
    ...(patch === undefined
      ? { body: deploymentPatch(object, chosen.object, template), contentType: 'application/json-patch+json' }
      : { body: patch, contentType: 'application/strategic-merge-patch+json' }),
  });
  say('rolled back');
}

function deploymentPatch(deployment: Obj, replicaSet: Obj, template: Obj): readonly object[] {
  return [
    { op: 'replace', path: '/spec/template', value: template },
    { op: 'replace', path: '/metadata/annotations', value: annotationsFor(deployment, replicaSet) },
  ];
}

function annotationsFor(object: Obj, set: Obj): Record<string, string> {
  const [own, other] = [annotationsOf(object), annotationsOf(set)];
  const result: Record<string, string> = {};
  for (const key of KEPT) {
    const value = own[key];
    if (value !== undefined) result[key] = value;
  }
  for (const [key, value] of Object.entries(other)) if (!KEPT.includes(key)) result[key] = value;
  return result;
}

async function chosenRevision(context: Context, object: Obj, wanted: Int64): Promise<Revision> {
  const found = await revisions(context, object);
  const chosen = wanted > 0 ? found.find(({ number }) => number === wanted) : found.at(-2);
  if (chosen !== undefined) return chosen;
  if (wanted > 0) throw new CliError(`unable to find specified revision ${wanted} in history`);
  throw new CliError(
    str(object, 'kind') === 'Deployment'
      ? `no rollout history found for deployment ${JSON.stringify(nameOf(object))}`
      : 'no last revision to roll back to',
  );
}
