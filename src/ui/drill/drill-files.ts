// Manifests between the drill and the user's computer.
import type { DrillFiles } from '../../drill/result.ts';
import { downloadFile, downloadFiles, readPicked, type Picked } from '../files/user-files.ts';
import { chooseValues, drillManifests, replaceFiles, showDrillProblem, withClusterVersion } from './drill-actions.ts';
import { useDrill } from './drill-store.ts';
import { pickedManifests } from './sources.ts';

/** In the editor, the files join the others. Elsewhere, they start a drill. */
export async function takeDrillFiles(picked: Picked[] | Promise<Picked[]>): Promise<void> {
  useDrill.getState().watched?.leave();
  try {
    const files = pickedManifests(await readPicked(await picked));
    if (useDrill.getState().screen !== 'edit') return drillManifests(withClusterVersion({ files }));
    replaceFiles((others) => ({ ...others, ...files }));
  } catch (error) {
    showDrillProblem(error);
  }
}

/** Adds values files to the chart's drill, and selects them. */
export async function takeValuesFiles(picked: Picked[]): Promise<void> {
  try {
    const files = await readPicked(picked);
    const earlier = useDrill.getState().work?.input.helm?.values ?? [];
    replaceFiles((others) => ({ ...others, ...Object.fromEntries(files) }));
    chooseValues({ values: [...new Set([...earlier, ...files.keys()])] });
  } catch (error) {
    showDrillProblem(error);
  }
}

export function saveDrillFiles(files: DrillFiles): void {
  const [first, ...others] = Object.entries(files);
  if (first !== undefined && others.length === 0) downloadFile(...first);
  else downloadFiles({ files: new Map(Object.entries(files)), drafts: new Map() });
}
