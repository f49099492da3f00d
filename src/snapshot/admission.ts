// Makes sure that the API server admits the Pods that replace those of the snapshot, and that budgets count them correctly.
import { labelSelector, matchesLabels } from '../api/selector.ts';
import { pathOf, type Inventory } from './inventory.ts';
import { hasAbsentOwner } from './owners.ts';

const PARTIAL =
  'The snapshot may not cover all namespaces. If Pods are missing, nodes have more room here than in reality. Take it with -A.';

export function settleNamespaces(inventory: Inventory): void {
  const withPods = new Set(inventory.list('Pod').map(({ metadata }) => metadata.namespace));
  if (withPods.size < 2 || inventory.list('Namespace').length === 0) inventory.notes.add('missing', PARTIAL);
  for (const { metadata } of inventory.all()) {
    const name = metadata.namespace;
    if (name === undefined || inventory.get('Namespace', name) !== undefined) continue;
    inventory.add('Namespace', { metadata: { name } });
    inventory.notes.add('missing', 'Namespaces that were added without their labels', name);
  }
  for (const namespace of inventory.list('Namespace')) {
    // Pods have lost their security context, so Pod Security admission would reject them.
    const labels = Object.entries(namespace.metadata.labels ?? {});
    namespace.metadata.labels = Object.fromEntries(labels.filter(([key]) => !key.startsWith('pod-security.')));
    namespace.spec = { finalizers: ['kubernetes'] };
    namespace.status = { phase: 'Active' };
  }
}

/** Admission has copied the values of each class into its Pods. */
export function inferClasses(inventory: Inventory): void {
  for (const { spec } of inventory.list('Pod')) {
    const { priorityClassName: name, priority: value, preemptionPolicy, runtimeClassName: runtime, overhead } = spec;
    if (name !== undefined && !name.startsWith('system-') && inventory.get('PriorityClass', name) === undefined) {
      inventory.add('PriorityClass', { metadata: { name }, value, preemptionPolicy });
      inventory.notes.add('missing', 'PriorityClasses that were rebuilt from their Pods', name);
    }
    if (runtime !== undefined && inventory.get('RuntimeClass', runtime) === undefined)
      inventory.add('RuntimeClass', {
        metadata: { name: runtime },
        handler: 'runc',
        overhead: overhead && { podFixed: overhead },
      });
  }
}

export function settleBudgets(inventory: Inventory): void {
  const withAbsentOwner = inventory.list('Pod').filter(hasAbsentOwner);
  for (const budget of inventory.list('PodDisruptionBudget')) {
    const { metadata, spec, status = {} } = budget;
    const { expectedPods = 0, desiredHealthy = 0, disruptionsAllowed = 0 } = status;
    if (expectedPods === 0) {
      budget.status = { currentHealthy: 0, desiredHealthy, disruptionsAllowed, expectedPods };
      continue;
    }
    if (disruptionsAllowed === 0)
      inventory.notes.add('broken', 'PodDisruptionBudgets that allowed no disruption', pathOf(budget));
    const selector = labelSelector(spec.selector);
    // The disruption controller can't ask an absent operator for its number of replicas, and would block every eviction.
    const needsOperator = withAbsentOwner.some(
      (pod) => pod.metadata.namespace === metadata.namespace && matchesLabels(selector, pod.metadata.labels),
    );
    if (needsOperator) {
      delete spec.maxUnavailable;
      spec.minAvailable = desiredHealthy;
    }
    budget.status = { ...status, observedGeneration: 1 };
  }
}
