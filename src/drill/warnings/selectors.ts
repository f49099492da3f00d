// Selectors that match too few or too many Pods.
import { list, record, str, stringMap } from '../../cli/kubectl/object.ts';
import { listed } from '../../observe/selectors/words.ts';
import type { SourceObject } from '../application/application.ts';
import { objectText } from '../application/assumptions.ts';
import { ofKind, selecting, selects, targetPort, type Manifests, type Risk } from './manifests.ts';

export function emptyBudgets(manifests: Manifests): Risk[] {
  const owners = [...manifests.workloads, ...manifests.jobs];
  return ofKind(manifests, 'PodDisruptionBudget').flatMap((source) => {
    if (owners.some((owner) => selects(source, owner))) return [];
    // It may be meant for the Pods of an operator or a chart.
    const values = Object.values(stringMap(source.object, 'spec', 'selector', 'matchLabels'));
    if (manifests.unjudged.some(({ object }) => values.includes(object.split(/[ /]/).at(-1) ?? ''))) return [];
    const elsewhere = owners.find((owner) => selects({ ...source, namespace: owner.namespace }, owner));
    const advice = elsewhere
      ? `Move it to the namespace ${elsewhere.namespace}, where it would select ${elsewhere.name}.`
      : "Make its selector match the labels in your workload's Pod template.";
    return {
      source,
      path: ['spec', 'selector'],
      text: `It selects no Pods in these manifests, so it protects nothing during a drain. ${advice}`,
    };
  });
}

export function selectedJobs(manifests: Manifests): Risk[] {
  const isForWorkload = (source: SourceObject): boolean =>
    manifests.workloads.some((workload) => selects(source, workload));
  const excludesJobs = ({ object }: SourceObject): boolean =>
    list(record(object, 'spec', 'selector'), 'matchExpressions').some(
      (term) => str(term, 'key').endsWith('job-name') && str(term, 'operator') === 'DoesNotExist',
    );
  return manifests.jobs.flatMap((job) => {
    // A named target port leaves out the Pods that don't declare it.
    const services = selecting(manifests, 'Service', job)
      .filter(isForWorkload)
      .filter(({ object }) => list(object, 'spec', 'ports').some((port) => targetPort(port, job) !== undefined));
    const budgets = selecting(manifests, 'PodDisruptionBudget', job).filter(
      (budget) => isForWorkload(budget) && !excludesJobs(budget),
    );
    const effects = [
      ...(services.length > 0 ? ['receive requests'] : []),
      ...(budgets.length > 0 ? ['block a drain or count as healthy replicas'] : []),
    ];
    if (effects.length === 0) return [];
    return {
      source: job,
      path: [...job.templatePath, 'metadata', 'labels'],
      text: `Its Pods are also selected by ${listed([...services, ...budgets].map(objectText))}, so they can ${effects.join(', ')}. Give them their own labels.`,
    };
  });
}
