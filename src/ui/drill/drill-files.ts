// Manifests between the drill and the user's computer.
import type { DrillFiles, DrillInput } from '../../drill/result.ts';
import { downloadFile, downloadFiles, readPicked, type Picked } from '../files/user-files.ts';
import { addFiles, chooseValues, drillManifests, showDrillProblem, withClusterVersion } from './drill-actions.ts';
import { useDrill } from './drill-store.ts';
import { pickedInput } from './sources.ts';
import { withSafeNames } from './without-secrets.ts';

/** In the editor, the files join the others. Elsewhere, they start a drill. */
export async function takeDrillFiles(picked: Picked[] | Promise<Picked[]>): Promise<void> {
  useDrill.getState().watched?.leave();
  try {
    const all = await picked;
    const dropped = pickedInput(
      await readPicked(all),
      all.map(([path]) => path),
    );
    if (useDrill.getState().screen !== 'edit') return drillManifests(withClusterVersion(dropped));
    addFiles(dropped);
  } catch (error) {
    showDrillProblem(error);
  }
}

/** Adds values files to the chart's drill, and selects them. */
export async function takeValuesFiles(picked: Picked[]): Promise<void> {
  try {
    const files = await readPicked(picked);
    const earlier = useDrill.getState().work?.input.helm?.values ?? [];
    addFiles({ files: Object.fromEntries(files) });
    chooseValues({ values: [...new Set([...earlier, ...files.keys()])] });
  } catch (error) {
    showDrillProblem(error);
  }
}

export function saveDrillFiles(given: DrillFiles, input: DrillInput): void {
  const files = withSafeNames(given, input);
  const [first, ...others] = Object.entries(files);
  if (first !== undefined && others.length === 0) downloadFile(...first);
  else downloadFiles({ files: new Map(Object.entries(files)), drafts: new Map() });
}
