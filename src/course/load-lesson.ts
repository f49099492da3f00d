import { startingVersion } from './kubernetes-version.ts';
import { parseLesson, type Parsed } from './parse.ts';

/** Parses a lesson that is about to run. `machines: example=production` becomes that cluster, whose code is loaded on demand. */
export async function loadLesson(text: string): Promise<Parsed> {
  const parsed = parseLesson(text);
  if (parsed.lesson?.machines['example'] === undefined) return parsed;
  const { productionTopology } = await import('../snapshot/example/topology.ts');
  const machines = { ...(await productionTopology()), version: startingVersion(parsed.lesson) };
  return { ...parsed, lesson: { ...parsed.lesson, machines } };
}
