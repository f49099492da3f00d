// Stored work only fits the setup and goals that it began with. When a lesson changes those, its released text moves to
// superseded/, and students who began on that edition finish it and are graded on it.
import { MINOR_VERSIONS } from '../api/releases.ts';
import { lessonName } from './header.ts';
import { isVersionOf } from './homework/hand-in.ts';
import { lessonTextFor } from './kubernetes-version.ts';

const SUPERSEDED = import.meta.glob<string>('./superseded/*.md', { query: '?raw', import: 'default' });

/** The earlier edition of a bundled lesson, if it has one. */
export const supersededText = async (name: string): Promise<string | undefined> =>
  Object.entries(SUPERSEDED).find(([path]) => lessonName(path) === name)?.[1]();

/** The earlier edition, if the work with this `lessonHash` began on it. */
export async function supersededTextFor(name: string, hash: string): Promise<string | undefined> {
  const text = await supersededText(name);
  const fits = text !== undefined && MINOR_VERSIONS.some((version) => isVersionOf(lessonTextFor(text, version), hash));
  return fits ? text : undefined;
}
