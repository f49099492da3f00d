import { listed } from '../../observe/selectors/words.ts';
import type { DrillFinding } from '../causes/finding.ts';
import type { FailureName, Proposal } from '../result.ts';
import { ManifestDraft, UNEDITABLE, type DraftSource } from './draft.ts';
import { planRemedies } from './plan.ts';

/** One untested change for all findings of a failure, or none. Its caution names each risk, and each workload that it leaves out. */
export function proposalsFor(
  failure: FailureName,
  findings: readonly DrillFinding[],
  application: DraftSource,
): Proposal[] {
  const original = new ManifestDraft(application, []);
  const plans = application.workloads.map((workload) => {
    const { name } = workload;
    const plan = planRemedies(failure, findings, original.contextOf(workload), { precautions: true });
    const isEditable = plan.steps.length === 0 || new ManifestDraft(application, plan.steps).applied.size > 0;
    return isEditable ? { name, ...plan } : { name, steps: [], refusal: UNEDITABLE };
  });
  const draft = new ManifestDraft(
    application,
    plans.flatMap(({ steps }) => steps),
  );
  if (draft.applied.size === 0) return [];

  const namesByCaution = new Map<string, string[]>();
  for (const { name, steps, refusal } of plans) {
    const texts = refusal
      ? [`not changed, because ${refusal}`]
      : steps.flatMap((step) => draft.applied.get(step)?.caution ?? []);
    for (const text of new Set(texts)) namesByCaution.set(text, [...(namesByCaution.get(text) ?? []), name]);
  }
  const caution = [...namesByCaution].map(([text, names]) => `${names.join(', ')}: ${text}.`).join(' ');
  const title = listed([...new Set([...draft.applied.values()].map(({ title }) => title))]);
  return [{ title, diff: draft.diff(), files: draft.files, ...(caution === '' ? {} : { caution }) }];
}
