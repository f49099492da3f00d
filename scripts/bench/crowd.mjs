// The map of a large cluster.
import { inBrowser } from './page.mjs';

const MACHINES = 1_000;
/** With this many machines, a few thousand Pods crash the tab. */
const PODS = 1_000;

/** Boots the machines, starts the pods at full speed, and measures the page's frames at 1×. */
export const crowd = (url) =>
  inBrowser(`${url}#workers=${MACHINES}`, async (page, { ready }) => {
    const started = performance.now();
    await page.evaluate(startPods, PODS);
    const running = (performance.now() - started) / 1000;
    const { rate, worst } = await page.evaluate(frames, 10_000);
    const what = `page: ${MACHINES} machines, ${PODS} pods`;
    return [
      { name: `page: opening to ${MACHINES} Ready machines`, value: ready, unit: 's' },
      { name: `${what} Running`, value: running, unit: 's' },
      { name: `${what}, frames at 1×`, value: rate, unit: '1/s', goal: '≥ 50' },
      { name: `${what}, worst gap between frames`, value: worst, unit: 'ms' },
    ];
  });

/** This function runs in the page. It resolves when the map shows all pods as running. */
async function startPods(count) {
  const session = globalThis.kubarium.session();
  const text = `kubectl create deployment web --image=nginx --replicas=${count}`;
  await session.setSpeed(Infinity);
  await session.input({
    kind: 'text',
    process: 'laptop/terminal',
    text: JSON.stringify({ session: 1, kind: 'line', text }),
  });
  const shown = `${count.toLocaleString('en')} Running`;
  const all = () => document.querySelector(`[role="group"][aria-label*=" workers"][aria-label*="${shown}" i]`) !== null;
  while (!all()) await new Promise((resolve) => setTimeout(resolve, 500));
  await session.setSpeed(1);
  // The page shows what has happened meanwhile.
  await new Promise((resolve) => setTimeout(resolve, 10_000));
}

/** This function runs in the page. */
function frames(ms) {
  return new Promise((resolve) => {
    const gaps = [];
    const started = performance.now();
    let last = started;
    const frame = () => {
      const now = performance.now();
      gaps.push(now - last);
      last = now;
      if (now < started + ms) requestAnimationFrame(frame);
      else resolve({ rate: (gaps.length * 1000) / (now - started), worst: Math.max(...gaps) });
    };
    requestAnimationFrame(frame);
  });
}
