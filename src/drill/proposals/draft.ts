import { record, str } from '../../cli/kubectl/object.ts';
import type { Json } from '../../lib/json.ts';
import type { Application, DrillWorkload, SourceObject } from '../application/application.ts';
import { isSameWorkload } from '../causes/finding.ts';
import type { DrillFiles, DrillPatch } from '../result.ts';
import { withChange } from './edit-document.ts';
import { editFiles, type ObjectEdit } from './edit-files.ts';
import { patchText } from './patch.ts';
import type { RemedyStep } from './plan.ts';
import type { RemedyEdit, WorkloadContext } from './remedy.ts';

/** A chart with the values of some remedies, and the objects that it then renders. */
export interface ChartDraft extends DrillPatch {
  readonly objects: readonly SourceObject[];
  /** `isCured` says whether these rendered objects no longer need the remedy. */
  apply(
    remedy: RemedyEdit,
    isCured: (objects: readonly SourceObject[]) => boolean,
  ): { readonly draft: ChartDraft; readonly caution?: string } | { readonly refusal: string };
}

/** Without `chart`, objects that come from templates can't be changed. */
export type DraftSource = Pick<Application, 'files' | 'folder' | 'secrets' | 'objects' | 'workloads'> & {
  readonly chart?: ChartDraft;
};

export const UNEDITABLE = 'the drill cannot safely edit its manifest';

/** An Argo Rollout runs as a Deployment, but keeps its kind in the files. */
const writtenKind = ({ kind, object }: SourceObject): string => str(object, 'kind') || kind;
const keyOf = (source: SourceObject): string => `${writtenKind(source)}/${source.namespace}/${source.name}`;

/** The user's files after some steps. Each step sees the objects as the earlier ones left them. */
export class ManifestDraft {
  /** The changed and the new files. */
  readonly files: DrillFiles;
  readonly applied = new Map<RemedyStep, RemedyEdit>();
  /** Why no values were found for a step. */
  readonly refusals = new Map<RemedyStep, string>();
  readonly #application: DraftSource;
  #chart: ChartDraft | undefined;
  /** One for each object, so that a kustomization gets one patch for it. */
  readonly #edits = new Map<string, ObjectEdit>();

  constructor(application: DraftSource, steps: readonly RemedyStep[]) {
    this.#application = application;
    this.#chart = application.chart;
    for (const step of steps) this.#add(step);
    let files = { ...application.files, ...this.#chart?.files };
    for (const [key, edit] of this.#edits) {
      const edited = editFiles(files, edit);
      if (edited === undefined) this.#discard(key);
      else files = edited;
    }
    this.files = Object.fromEntries(Object.entries(files).filter(([path, text]) => text !== application.files[path]));
  }

  get patch(): DrillPatch {
    const newValuesFile = this.#chart?.newValuesFile;
    return { files: this.files, ...(newValuesFile !== undefined && { newValuesFile }) };
  }

  contextOf(workload: DrillWorkload, rendered = this.#chart?.objects): WorkloadContext {
    const written = this.#application.objects.filter(({ template }) => !rendered || template === undefined);
    // A manifest beside the chart may have replaced one of its objects.
    const inForce = rendered?.filter((source) => !written.some((other) => isSameWorkload(other, source))) ?? [];
    const current = { ...workload, ...inForce.find((source) => isSameWorkload(source, workload)) };
    const objects = [...written, ...inForce].filter(({ namespace }) => namespace === workload.namespace);
    const withCompanion = (source: SourceObject): SourceObject[] => {
      const object = this.#edits.get(keyOf(source))?.companion;
      return [this.#edited(source), ...(object ? [{ ...source, kind: str(object, 'kind'), object }] : [])];
    };
    return { workload: this.#edited(current), objects: objects.flatMap(withCompanion) };
  }

  diff(): string {
    const { files, secrets, folder } = this.#application;
    return patchText(files, this.files, secrets, folder);
  }

  #add(step: RemedyStep): void {
    const workload = this.#application.workloads.find((workload) => isSameWorkload(workload, step.workload));
    const remedy = workload && step.recipe(this.contextOf(workload));
    if (workload === undefined || remedy === undefined || 'refusal' in remedy) return;
    if (remedy.source.template !== undefined) return this.#addValues(step, workload, remedy);
    const key = keyOf(remedy.source);
    const earlier = this.#edits.get(key) ?? {
      source: { ...remedy.source, kind: writtenKind(remedy.source) },
      changes: [],
    };
    this.#edits.set(key, { ...remedy, ...earlier, changes: [...earlier.changes, ...remedy.changes] });
    this.applied.set(step, remedy);
  }

  #addValues(step: RemedyStep, workload: DrillWorkload, remedy: RemedyEdit): void {
    const result = this.#chart?.apply(remedy, (objects) => !step.recipe(this.contextOf(workload, objects)));
    if (result === undefined) return;
    if ('refusal' in result) return void this.refusals.set(step, result.refusal);
    this.#chart = result.draft;
    const caution = [remedy.caution, result.caution].filter(Boolean).join('. Note that ');
    this.applied.set(step, { ...remedy, caution: caution || undefined });
  }

  #discard(key: string): void {
    this.#edits.delete(key);
    for (const [step, { source }] of this.applied) if (keyOf(source) === key) this.applied.delete(step);
  }

  #edited<T extends SourceObject>(source: T): T {
    const changes = this.#edits.get(keyOf(source))?.changes ?? [];
    return { ...source, object: record(changes.reduce<Json>(withChange, source.object)) };
  }
}
