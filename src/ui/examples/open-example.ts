import { MINUTE, SECOND, type JsonObject } from '../../sim/env.ts';
import { useScreen } from '../widgets/panes/frame-store.ts';
import { addressesOfVisits, OPENING, setUpCommands, visitCommands, type Example } from './examples.ts';
import { addressesOfObject } from '../selectors/addresses.ts';
import { hostsCommands } from '../selectors/command-lines.ts';
import { ROUTES } from '../../observe/selectors/gateways.ts';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import { podsInApi } from '../../observe/model/pods.ts';
import type { World } from '../../observe/model/world.ts';
import type { OpenOptions } from '../session/hub.ts';
import { inputs } from '../session/inputs.ts';
import { tell } from '../session/messages.ts';
import { optionsOf } from '../session/options.ts';
import type { Page } from '../session/page.ts';
import type { Run } from '../session/run.ts';
import { promptOf } from '../session/terminals.ts';

/** After this virtual time, the set-up goes on without what it waits for. */
const MAX_WAIT = 3 * MINUTE;
/** kube-proxy learns of Ready pods a little later than the API. Visitors who came at once would be refused. */
const SETTLE = 3 * SECOND;
/** Pods that call each other fail until the last one is Ready, and Calls keeps showing those failures for several seconds. */
const CALLS_SETTLE = 10 * SECOND;
const TERMINAL = 1;
/** At full speed the page would lag, and the run would pass the moment at which the example stands. */
const HURRY = 15;

/** Opens a new cluster and types an example's commands into its terminal. The cluster hurries until the example stands. */
export async function openExample(page: Page, options: OpenOptions, example: Example): Promise<void> {
  const { name, mode, pods, visits, charts, opensBrowser } = example;
  // The opening keeps the user's layout. A teacher who presents stays in Present.
  useScreen.setState(example === OPENING ? {} : { isWork: false, tab: 'cluster' });
  const opening = page.open(example.loadTopology ? withTopology(options, await example.loadTopology()) : options);
  page.state
    .getState()
    .run?.view.getState()
    .set({ mode, charts, example: { name, isReady: false } });
  const run = await opening;
  if (run === undefined) return;
  // An example that waits for no pod shows its point from the first one on.
  if (pods > 0) await run.control.setSpeed(HURRY);
  for (const [path, text] of Object.entries((await example.loadFiles?.()) ?? {})) await saveFile(run, path, text);
  await typeSetUp(run, setUpCommands(example));
  const { machines } = run.state.getState();
  const hasCloud = options.topology['cloud'] === true;
  const stands = await until(run, (world) => {
    const ready = podsInApi(world).filter(({ namespace, shape }) => namespace === 'default' && shape === 'running');
    if (ready.length < pods) return false;
    return visits === undefined || !hasCloud || hasAddress(world, visits.key);
  });
  const { model } = run.trace.getState().live;
  const scene = { world: model.world, machines };
  const pages = opensBrowser && visits !== undefined ? addressesOfVisits(scene, visits) : [];
  await typeSetUp(run, pages.flatMap(hostsCommands));
  const settled = model.world.now + (visits === undefined ? CALLS_SETTLE : SETTLE);
  if (visits !== undefined || mode === 'calls') await until(run, ({ now }) => now >= settled);
  if ((await run.state.getState().session?.status())?.speed === HURRY) await run.control.setSpeed(1);
  const lines = visits === undefined ? [] : visitCommands(scene, visits);
  await typeSetUp(run, lines);
  if (stands && pages[0] !== undefined) await openBrowser(run, pages[0].url);
  if (!stands) tell(run, 'The example could not be fully set up because this cluster lacks something it needs.', true);
  if (run.view.getState().example !== undefined) run.view.getState().set({ example: { name, isReady: true } });
}

/** The example's own machines replace those of the address, but its seed, version and fixed placement still apply. */
function withTopology(options: OpenOptions, topology: JsonObject): OpenOptions {
  const { version = null, door } = options.topology;
  const own = optionsOf(options.seed, { ...topology, version }, door === true);
  return options.fixed ? { ...own, placement: options.placement, fixed: true } : own;
}

async function saveFile({ work, control }: Run, path: string, text: string): Promise<void> {
  work.expectSetUp(inputs.file(path, text));
  await control.file(path, text);
}

/** Waits for the visitors' first response, so that loading the browser's code doesn't delay it. */
async function openBrowser(run: Run, url: string): Promise<void> {
  const { answers } = run.trace.getState().live.model.history;
  await until(run, () => answers.items.length > 0);
  run.view.getState().set({ browser: true });
  for (const input of [
    { do: 'open', url },
    { do: 'repeat', on: true },
  ] as const) {
    run.work.expectSetUp(inputs.browser(input));
    await run.control.browse(input);
  }
}

/** Waits for the prompt between lines, because a terminal shows a line twice if it arrives while a command is running. */
async function typeSetUp(run: Run, lines: readonly string[]): Promise<void> {
  const { work, control, terminals } = run;
  for (const [index, line] of lines.entries()) {
    const before = terminals.lastTurn(TERMINAL);
    const hasEnded = (): boolean => {
      const turn = terminals.lastTurn(TERMINAL);
      return turn !== before && promptOf(turn) !== undefined;
    };
    work.expectSetUp(inputs.line(TERMINAL, line));
    await control.type(TERMINAL, line);
    if (index < lines.length - 1 && !hasEnded()) await until(run, hasEnded);
  }
}

function hasAddress(world: World, key: string): boolean {
  if (key.startsWith(ROUTES)) return addressesOfObject(world, [], key).length > 0;
  const stored = world.objects.get(key);
  const kind = key.startsWith(PREFIX.services) ? 'services' : 'ingresses';
  return stored !== undefined && (readAs(kind, stored).status?.loadBalancer?.ingress ?? []).length > 0;
}

/** Resolves to false if the condition does not hold in time. */
function until({ trace }: Run, holds: (world: World) => boolean): Promise<boolean> {
  const limit = trace.getState().live.status.now + MAX_WAIT;
  return new Promise((resolve) => {
    const stop = trace.subscribe(({ live: { model, status } }) => {
      const isTrue = holds(model.world);
      if (!isTrue && status.now < limit) return;
      stop();
      resolve(isTrue);
    });
  });
}
