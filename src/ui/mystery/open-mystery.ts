import { exampleNamed, EXAMPLES } from '../examples/examples.ts';
import { openExample } from '../examples/open-example.ts';
import type { Page } from '../session/page.ts';
import { optionsFromUrl } from '../share/share-link.ts';
import { startMystery, watchTraffic } from './start.ts';

/** Opens `#example=checkout&mystery=7`. Throws an error that names a bad parameter. */
export async function openMystery(page: Page, words: URLSearchParams): Promise<void> {
  const [seed, name] = [words.get('mystery') ?? '', words.get('example')];
  if (!/^\d{1,9}$/.test(seed)) throw new Error(`mystery must be a whole number: got ${seed}`);
  if (name === null) throw new Error(`mystery needs an example, as in #example=checkout&mystery=${seed}`);
  const example = exampleNamed(name);
  if (example === undefined)
    throw new Error(`example must be one of ${EXAMPLES.map((one) => one.name).join(', ')}: got ${name}`);
  if (example.loadTopology !== undefined) throw new Error(`A mystery needs running programs, which ${name} lacks.`);
  const fragment = words.toString();
  const opening = openExample(page, optionsFromUrl(fragment, page.hasGateway), example);
  const { run } = page.state.getState();
  await opening;
  if (run?.state.getState().session === undefined) return;
  // The example's steps would change the cluster, and with it the answers.
  run.view.getState().set({ example: { name, isReady: false } });
  await watchTraffic(run);
  await startMystery(run, Number(seed), fragment);
  run.view.getState().set({ example: { name, isReady: true } });
}
