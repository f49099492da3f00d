// Figures that need a browser. Each call measures one source tree once in a new browser.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { ensureChromium } from '../test/browsers.mjs';
import { startLine, stop } from './child.mjs';

/** The default cluster. An address without parameters opens an example. */
export const EMPTY = '#seed=1';
const IDLE_SECONDS = 6;
const CPU_SECONDS = 10;
const START_MS = 20_000;
const MINUTE_MS = 60_000;
const PODS = 500;
const SETTLES_MS = 3_000;
/** After a pause, each worker collects its garbage once. */
const COLLECTS_MS = 20_000;
/** Workers take the run over in the background. */
const TAKES_OVER_MS = 90_000;
const args = ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking'];
args.push('--disable-component-update', '--disable-sync', '--disable-background-timer-throttling');

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** Builds a tree's page if necessary, serves it and passes its address on. */
export async function withPage(tree, port, measure) {
  const { child, match } = await startLine(process.execPath, [join(tree, 'scripts', 'start.mjs')], /http:\S+/, {
    cwd: tree,
    env: { ...process.env, PORT: String(port) },
  });
  try {
    return await measure(match[0]);
  } finally {
    await stop(child);
  }
}

/** Starts a new browser for each measurement, without a cache or other pages. */
export async function inNewBrowser(measure) {
  const browser = await chromium.launch({
    executablePath: ensureChromium(),
    args,
    chromiumSandbox: process.getuid?.() !== 0,
  });
  try {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    // A browser needs some time to become idle after its start.
    await sleep(SETTLES_MS);
    return await measure(page, browser);
  } finally {
    await browser.close();
  }
}

/** Measures a cluster that has booted. */
export const inBrowser = (url, measure) =>
  inNewBrowser(async (page, browser) => {
    const cpuBefore = await cpuSeconds(browser);
    const opened = performance.now();
    await page.goto(url);
    await page.evaluate(
      () =>
        new Promise((resolve) => {
          const ready = () => /All \d+ nodes are Ready/.test(document.body.textContent ?? '');
          const look = () => (ready() ? resolve() : setTimeout(look, 50));
          look();
        }),
    );
    const ready = (performance.now() - opened) / 1000;
    // The page runs at full speed until names resolve. Then it sets 1×, so no measurement may change the speed before.
    const speed = () => page.evaluate(async () => (await globalThis.kubarium.session().status()).speed);
    while ((await speed()) !== 1) await sleep(50);
    const resolves = (performance.now() - opened) / 1000;
    return measure(page, { ready, resolves, opened, cpuBefore }, browser);
  });

export const boot = (url) =>
  inBrowser(url + EMPTY, async (page, { ready, resolves }, browser) => {
    // The cluster boots in the hub, and the other workers only start now.
    const without = await tabMegabytes(browser);
    await untilInWorkers(page);
    const workers = page.workers().length - 1;
    const total = await tabMegabytes(browser);
    return [
      { name: 'page: opening to six Ready nodes', value: ready, unit: 's', goal: '≤ 1.5' },
      { name: 'page: opening to names that resolve', value: resolves, unit: 's', goal: '≤ 2' },
      { name: 'page: memory per worker', value: (total - without) / workers, unit: 'MB' },
    ];
  });

/** The proportional set size of the tab's process, from /proc. Chromium has spare renderers beside it. */
export async function tabMegabytes(browser) {
  const renderers = (await processesOf(browser)).filter(({ type }) => type === 'renderer');
  return Math.max(...renderers.map(({ id }) => proportionalSize(id)));
}

async function processesOf(browser) {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  return processInfo;
}

function proportionalSize(pid) {
  if (!readdirSync('/proc').includes(String(pid))) return 0;
  return Number(/^Pss: +(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))?.[1] ?? 0) / 1024;
}

export async function cpuSeconds(browser) {
  return (await processesOf(browser)).reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** CPU time of the page's own thread, its compositor and the GPU process, from /proc. Rasterising and Web Workers are left out. */
async function drawingSeconds(browser) {
  let ticks = 0;
  for (const { id, type } of await processesOf(browser))
    for (const thread of ['renderer', 'GPU'].includes(type) ? readdirSync(`/proc/${id}/task`) : []) {
      const [, name, rest] = /\((.*)\) (.*)/.exec(readFileSync(`/proc/${id}/task/${thread}/stat`, 'utf8'));
      const [user, system] = rest.split(' ').slice(11, 13).map(Number);
      if (type === 'GPU' || thread === String(id) || name === 'Compositor') ticks += user + system;
    }
  return ticks / 100;
}

/** CPU time of all browser processes during a wait, in percent of one core. */
export async function cpuShare(browser, ms) {
  const before = await cpuSeconds(browser);
  const started = performance.now();
  await sleep(ms);
  return ((await cpuSeconds(browser)) - before) / ((performance.now() - started) / 100_000);
}

/** Gives up after a while, because the cluster stays in one thread on a busy computer. */
export async function untilInWorkers(page, timeout = TAKES_OVER_MS) {
  const end = performance.now() + timeout;
  const placement = () => page.evaluate(async () => (await globalThis.kubarium.session().status()).placement);
  while ((await placement()) !== 'workers' && performance.now() < end) {
    // An untouched cluster would rest.
    await page.keyboard.press('Shift');
    await sleep(250);
  }
}

/** The CPU that the default cluster takes while nobody does anything. */
export const cpu = (url) =>
  inBrowser(url + EMPTY, async (page, _, browser) => {
    const measure = async (text, goal) => {
      await sleep(SETTLES_MS);
      const value = await cpuShare(browser, CPU_SECONDS * 1_000);
      return { name: `page: CPU of all browser processes, ${text}`, value, unit: '% of a core', goal };
    };
    // The boot leaves some work behind.
    await page.evaluate(async () => {
      const session = globalThis.kubarium.session();
      await session.runUntil(60_000_000);
      await session.resume();
    });
    await untilInWorkers(page);
    const running = await measure('idle cluster at 1×', '≤ 25');
    await page.evaluate(() => globalThis.kubarium.session().pause());
    await sleep(COLLECTS_MS);
    return [running, await measure('paused cluster', '≤ 2')];
  });

/** The CPU that the default page takes from its opening on, and its pace once the workers lead. */
export const start = (url) =>
  inBrowser(url, async (page, { opened, cpuBefore }, browser) => {
    const cpuUntil = async (ms) => {
      await sleep(opened + ms - performance.now());
      return (await cpuSeconds(browser)) - cpuBefore;
    };
    const share = (await cpuUntil(START_MS)) / ((performance.now() - opened) / 100_000);
    const minute = await cpuUntil(MINUTE_MS);
    await untilInWorkers(page);
    const now = () => page.evaluate(async () => (await globalThis.kubarium.session().status()).now / 1_000);
    const [virtual, wall] = [await now(), performance.now()];
    const drawnBefore = await drawingSeconds(browser);
    const later = await cpuShare(browser, START_MS);
    const drawing = ((await drawingSeconds(browser)) - drawnBefore) / (START_MS / 100_000);
    const pace = ((await now()) - virtual) / (performance.now() - wall);
    return [
      { name: 'page: CPU of all browser processes, first 20 s', value: share, unit: '% of a core' },
      { name: 'page: CPU of all browser processes, first minute', value: minute, unit: 's' },
      { name: 'page: CPU of all browser processes, after the first minute', value: later, unit: '% of a core' },
      { name: 'page: CPU of the page, compositor and GPU threads, after it', value: drawing, unit: '% of a core' },
      { name: 'page: virtual : wall at 1×, with workers', value: pace, unit: '×', goal: '≥ 0.99' },
    ];
  });

/** Pauses the default page as soon as a worker starts beside the hub. */
export const pause = (url) =>
  inBrowser(url, async (page, _, browser) => {
    await page.getByText('Will the visitors notice?').waitFor({ timeout: TAKES_OVER_MS });
    if (page.workers().length < 2) await page.waitForEvent('worker', { timeout: TAKES_OVER_MS });
    await page.evaluate(() => globalThis.kubarium.session().pause());
    const name = 'page: CPU of all browser processes, paused while the workers start';
    return [
      { name: `${name}, first 3 s`, value: await cpuShare(browser, SETTLES_MS), unit: '% of a core' },
      {
        name: `${name}, next 10 s`,
        value: await cpuShare(browser, CPU_SECONDS * 1_000),
        unit: '% of a core',
        goal: '≤ 10',
      },
    ];
  });

/** An idle cluster at full speed, with and without its page. */
export async function idle(url) {
  const figures = [];
  let inThread;
  for (const placement of ['in-thread', 'pool', 'workers']) {
    const found = await inBrowser(`${url}#placement=${placement}`, (page) => page.evaluate(idleFigures, IDLE_SECONDS));
    if (found.placement !== placement) throw new Error(`the page took ${found.placement}, not ${placement}`);
    inThread ??= found;
    for (const [key, text, unit] of [
      ['ratio', 'idle cluster, virtual : wall', '×'],
      ['watched', 'idle cluster shown on the page, virtual : wall', '×'],
      ['windows', 'windows', '1/s'],
      ['events', 'events', '1/s'],
    ]) {
      const goal = key !== 'ratio' ? {} : { goal: placement === 'in-thread' ? '≥ 100' : '≥ 10' };
      const against = placement === 'in-thread' ? {} : { baseline: inThread[key] };
      figures.push({ name: `${placement} in Chromium: ${text}`, value: found[key], unit, ...goal, ...against });
    }
  }
  return figures;
}

/** This function runs in the page. */
async function idleFigures(seconds) {
  const session = globalThis.kubarium.session();
  const measure = async (ms) => {
    const before = await session.status();
    const started = performance.now();
    await new Promise((resolve) => setTimeout(resolve, ms));
    const after = await session.status();
    const wall = (performance.now() - started) / 1000;
    return {
      ratio: (after.now - before.now) / 1e6 / wall,
      windows: (after.windows - before.windows) / wall,
      events: (after.events - before.events) / wall,
    };
  };
  await session.setSpeed(Infinity);
  await session.runUntil((await session.status()).now + 20_000_000);
  await session.resume();
  const watched = await measure((seconds * 1000) / 2);
  await session.pause();
  // The page is the first observer and has the number 1.
  await session.unobserve(1);
  await session.resume();
  const alone = await measure((seconds * 1000) / 2);
  return { ...alone, watched: watched.ratio, placement: (await session.status()).placement };
}

/** Starts 500 pods on ten machines and measures the page's frames. The baseline is an idle page. */
export async function pods(url) {
  const figures = [];
  for (const [speed, text, goal] of [
    [Infinity, 'full speed', '≤ 10'],
    [1, '1×', '≤ the virtual time'],
  ])
    await inBrowser(`${url}#workers=10`, async (page, _, browser) => {
      const still = await page.evaluate(framesUntil, 3_000);
      await page.evaluate((value) => globalThis.kubarium.session().setSpeed(value), speed);
      const cpuBefore = await cpuSeconds(browser);
      const started = performance.now();
      await page.evaluate(startPods, PODS);
      const frames = await page.evaluate(framesUntil, 180_000);
      if (!frames.ready) throw new Error(`${PODS} pods were not Ready in time`);
      const wall = (performance.now() - started) / 1000;
      const cpu = (await cpuSeconds(browser)) - cpuBefore;
      const name = `page: ${PODS} pods at ${text}`;
      const baseline = (key) => ({ unit: 'ms', value: frames[key], baseline: still[key] });
      figures.push(
        { name: `${name}, until all are Ready`, value: wall, unit: 's', goal },
        { name: `${name}, CPU of all browser processes`, value: cpu, unit: 's' },
        { name: `${name}, virtual time`, value: frames.virtual, unit: 's' },
        { name: `${name}, frame time, p95`, ...baseline('p95') },
        { name: `${name}, worst gap between frames`, ...baseline('worst'), goal: '≤ 50' },
      );
    });
  return figures;
}

async function startPods(count) {
  const session = globalThis.kubarium.session();
  const text = `kubectl create deployment web --image=nginx --replicas=${count} && kubectl rollout status deployment/web`;
  const line = JSON.stringify({ session: 1, kind: 'line', text });
  await session.input({ kind: 'text', process: 'laptop/terminal', text: line });
}

/** This function runs in the page. It measures frames until the terminal says that the pods are Ready, but at most for `ms`. */
async function framesUntil(ms) {
  const session = globalThis.kubarium.session();
  const isReady = () => document.querySelector('.xterm-rows')?.textContent.includes('successfully rolled out') === true;
  const before = await session.status();
  const gaps = await new Promise((resolve) => {
    const all = [];
    const end = performance.now() + ms;
    let last = performance.now();
    const frame = (now) => {
      all.push(now - last);
      last = now;
      if (isReady() || now > end) resolve(all.sort((a, b) => a - b));
      else requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
  });
  const after = await session.status();
  return {
    ready: isReady(),
    p95: gaps[Math.floor(gaps.length * 0.95)],
    worst: gaps.at(-1),
    virtual: (after.now - before.now) / 1e6,
  };
}
