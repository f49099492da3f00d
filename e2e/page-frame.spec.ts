// A container on the laptop serves a hostile page, and a real listener on loopback counts the connections that get out.
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { expect, test, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { scormPackage } from '../src/course/homework/scorm-package.ts';
import { listenLocally } from '../src/gateway/listen.ts';
import { SKIP_REASONS } from '../src/lib/skips.testing.ts';
import { NOTES } from './class-page.ts';
import { BARE, boxOf, openPaused, pasteLine, run } from './cluster-page.ts';
import { driveFirefox, type DrivenBrowser } from './firefox.ts';
import { half, hostilePage, loads } from './hostile-page.ts';
import { serveDist } from './serve-dist.ts';
import { passTime, passTimeUntil } from './session.ts';
import { fileUrl } from './single-file.ts';
import { openWebKit } from './webkit.ts';

declare global {
  interface Window {
    /** The frame of a SCORM package. */
    readonly course?: Window & typeof globalThis;
    scriptRan?: true;
  }
}

const SLOWLY = { timeout: 300_000 };
const SITE = 'http://localhost:8080';

/** As in OpenOlat, the platform adds a policy of its own. */
const PLATFORM_POLICY =
  "default-src * data: blob: 'unsafe-inline'; script-src * blob: 'unsafe-inline' 'wasm-unsafe-eval'";

function driveChromium(page: Page): DrivenBrowser {
  return {
    goto: async (url) => void (await page.goto(url.href)),
    evaluate: (inPage, argument) => page.evaluate(`(${inPage})(${JSON.stringify(argument)})`),
    clickAt: (x, y, button) => page.mouse.click(x, y, { button: button === 0 ? 'left' : 'middle' }),
    // Playwright closes its page, after a screenshot of any failure.
    close: async () => {},
  };
}

function openBrowser(name: string, page: Page): DrivenBrowser | Promise<DrivenBrowser> {
  if (name === 'Chromium') return driveChromium(page);
  const isFirefox = name === 'Firefox';
  const path = process.env[isFirefox ? 'FIREFOX' : 'WEBKIT_DRIVER'] ?? '';
  test.skip(path === '', SKIP_REASONS[isFirefox ? 'firefox' : 'webkit']);
  return isFirefox ? driveFirefox(path) : openWebKit(path);
}

/** Writes a course page that plays a SCORM package, and returns its folder. */
function writeCourse(): string {
  const files = unzipSync(
    scormPackage(readFileSync('dist/kubarium.html', 'utf8'), { title: 'Homework', items: [{ text: NOTES }] }),
  );
  const page = `<body style="margin: 0"><script>${readFileSync('node_modules/scorm-again/dist/scorm12.js', 'utf8')}</script>
    <script>API = new Scorm12API({}); API.loadFromJSON({ cmi: { core: { student_id: 'A', student_name: 'A, Student' } } })</script>
    <iframe name="course" src="kubarium.html#placement=in-thread" style="border: 0; width: 100%; height: 99%"></iframe>`;
  for (const [name, content] of Object.entries({ ...files, 'index.html': page }))
    writeFileSync(test.info().outputPath(name), content);
  return test.info().outputPath();
}

/** Runs in the page. Returns true when the lesson waits for the student. */
function startHomework(): boolean {
  const buttons = [...(window.course?.document.querySelectorAll<HTMLElement>('dialog li button') ?? [])];
  buttons.find(({ textContent }) => textContent.startsWith('Start'))?.click();
  return Boolean(window.course?.document.querySelector('[data-stage=act]'));
}

/** Runs in the page. */
async function serveAndOpen([html, site]: readonly string[]): Promise<void> {
  addEventListener('message', ({ data }) => data === 'script ran' && (window.scriptRan = true));
  const session = (window.course ?? window).kubarium.session();
  const type = (input: object) =>
    session?.input({ kind: 'text', process: 'laptop/terminal', text: JSON.stringify({ session: 1, ...input }) });
  await type({ kind: 'file', path: 'site/index.html', text: html });
  const serve = 'docker run -d -p 8080:80 -v ~/site:/usr/share/nginx/html nginx';
  await type({ kind: 'line', text: `${serve}; sleep 2; open ${site}` });
}

/** Runs in the page. Like `passTime`, in any browser and inside a course's frame. */
async function passSecond(): Promise<void> {
  const session = (window.course ?? window).kubarium.session();
  await session?.pause();
  await session?.runUntil((await session.status()).now + 1_000_000);
}

/** Runs in the page. */
function readPane() {
  const pane = (window.course ?? window).document.querySelector('[aria-label="browser"]');
  const frame = pane?.querySelector('iframe');
  return {
    address: pane?.querySelector('input')?.value,
    box: frame?.getBoundingClientRect().toJSON() as DOMRect | undefined,
    isOpaque: frame?.contentDocument === null,
  };
}

/** Runs in the page. It tests the frame's policy alone. */
function showUnsanitized(html: string): void {
  const message = { html, url: 'unsanitized' };
  if (window.course === undefined) return window[0]?.postMessage(message, '*');
  // The frame only listens to its parent, so the code must run there.
  const code = new Blob([`window[0].postMessage(${JSON.stringify(message)}, '*')`], { type: 'text/javascript' });
  const { document } = window.course;
  document.head.append(Object.assign(document.createElement('script'), { src: URL.createObjectURL(code) }));
}

/** Runs in the page. The simulated browser drops some tags itself, so this gives the sanitizer the original in place of nginx's 404 page. */
function replaceNotFound(html: string): void {
  const { prototype } = (window.course ?? window).DOMParser;
  const parse = prototype.parseFromString;
  prototype.parseFromString = function (text, type) {
    return parse.call(this, String(text).includes('404 Not Found') ? html : text, type);
  };
}

async function provoke(browser: DrivenBrowser, listener: string): Promise<void> {
  const pane = async () => {
    await browser.evaluate(passSecond);
    return browser.evaluate(readPane);
  };
  const click = async (height: number, button: 0 | 1): Promise<void> => {
    const { box } = await browser.evaluate(readPane);
    if (box) await browser.clickAt(Math.round(box.x + box.width / 2), Math.round(box.y + box.height * height), button);
  };
  // A test can't look into the frame in every browser, so a click that arrives shows that the page is there.
  const clickUntil = (height: number, address: string) =>
    expect.poll(async () => (await click(height, 0), (await pane()).address)).toContain(address);

  // The simulated browser obeys the first refresh, and would leave the page.
  const served = `<meta http-equiv="refresh" content="86400">${hostilePage(listener)}`;
  await browser.evaluate(serveAndOpen, [served, SITE]);
  await browser.evaluate(replaceNotFound, hostilePage(listener).replace('"sent"', '"original"'));
  await expect.poll(pane, { ...SLOWLY, intervals: [50] }).toMatchObject({ isOpaque: true });
  await clickUntil(0.75, '/?name=sent');

  // The unsanitized page links to the 404 page. A load that ends late can replace either, so this starts over until both were clicked.
  let attempt = 0;
  const clickThroughBoth = async (): Promise<string | undefined> => {
    const link = `<a href="#" data-kubarium-href="/missing?${attempt}" ${half('bottom')}></a>`;
    if (attempt++ % 4 === 0) await browser.evaluate(showUnsanitized, loads(listener) + loads('/leak') + link);
    await click(0.75, 0);
    return (await pane()).address;
  };
  await expect.poll(clickThroughBoth, { intervals: [500] }).toContain('/?name=original');
  // The middle button comes last, because WebKit's driver releases it as a left click.
  await click(0.25, 1);
  await clickUntil(0.25, `${new URL(listener).host}/link`);
}

for (const name of ['Chromium', 'Firefox', 'WebKit'])
  for (const place of ['on the site', 'in the single file', 'in a SCORM frame']) {
    const isInCi = ['Chromium in a SCORM frame', 'Firefox on the site'].includes(`${name} ${place}`);
    test(`a hostile page runs no script and makes no connection: ${name} ${place}${isInCi ? '' : ' @sweep'}`, async ({
      page,
    }) => {
      const browser = await openBrowser(name, page);
      const isScorm = place === 'in a SCORM frame';
      const headers = isScorm ? { 'content-security-policy': PLATFORM_POLICY } : undefined;
      const served = await serveDist('/kubarium/', isScorm ? writeCourse() : undefined, headers);
      const leaks: string[] = [];
      const server = createServer((request, response) => {
        leaks.push(request.url ?? '');
        response.end('listener');
      }).on('connection', () => leaks.push('connection'));
      const listener = `http://127.0.0.1:${await listenLocally(server, 0)}`;
      try {
        await browser.goto(new URL(BARE, place === 'in the single file' ? fileUrl() : served.url));
        if (isScorm) await expect.poll(() => browser.evaluate(startHomework), SLOWLY).toBe(true);
        const status = () => browser.evaluate(() => (window.course ?? window).kubarium?.session()?.status());
        await expect.poll(status, SLOWLY).toMatchObject({ running: true, speed: 1 });
        await provoke(browser, listener);
        expect(await browser.evaluate(() => window.scriptRan === true)).toBe(false);
        expect([...leaks, ...served.strays]).toEqual([]);

        // This browser can reach the listener, so the silence above means something.
        await browser.goto(new URL('/control', listener));
        expect(leaks).toContain('/control');
      } finally {
        await browser.close();
        served.close();
        server.close().closeAllConnections();
      }
    });
  }

const DOT = `data:image/svg+xml,${encodeURIComponent('<svg xmlns="http://www.w3.org/2000/svg" width="7" height="7"/>')}`;
const FORM = `<style>h1 { color: teal; background: url("data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg'/>") }</style>
  <body bgcolor="ivory"><a href="#sign%20here">Sign</a><h1>Load \${counter:loads}</h1>
  <img alt="dot" src="${DOT}"><noscript><p>No scripts</p></noscript>
  <div style="height: 2000px"></div>
  <form id="sign here" method="post" action="/sign"><input name="name" aria-label="Name" autofocus></form>`;
const IMAGE = {
  image: 'registry.example.com/form:1',
  ports: [80],
  counters: { loads: 'memory' },
  routes: {
    '/': { increment: 'loads', html: FORM },
    'POST /sign': { html: '<h1>Signed by ${query:name}</h1><a href="/large">Large</a>' },
    '/large': { html: '<b id></b>'.repeat(800) },
  },
};

test('a page that reloads every second can still be read, filled in and left by keyboard', async ({ page }) => {
  const cluster = await openPaused(page, BARE);
  const pane = page.getByRole('complementary', { name: 'browser' });
  const frame = pane.frameLocator('iframe');
  const [heading, name] = [frame.getByRole('heading'), frame.getByLabel('Name')];
  await page.evaluate(
    (text) => window.kubarium.session()?.input({ kind: 'text', process: 'laptop/terminal', text }),
    JSON.stringify({ session: 1, kind: 'file', path: 'form.yaml', text: JSON.stringify(IMAGE) }),
  );
  await run(cluster, 'docker push form.yaml');
  await pasteLine(page, `docker run -d -p 8080:80 ${IMAGE.image}; sleep 2; open ${SITE}`);
  await passTimeUntil(heading);
  const entries = await page.evaluate(() => history.length);

  await test.step('it keeps its styles, images and fallback, and takes no focus', async () => {
    await expect(heading).toHaveCSS('color', 'rgb(0, 128, 128)');
    await expect(frame.locator('body')).toHaveCSS('background-color', 'rgb(255, 255, 240)');
    await expect(frame.getByAltText('dot')).toHaveJSProperty('naturalWidth', 7);
    await expect(frame.getByText('No scripts')).toBeVisible();
    await expect(pane.locator('iframe')).not.toBeFocused();
  });

  await test.step('a reload keeps the scroll position, the focus and the caret', async () => {
    await pane.getByLabel('Every second').click();
    await pane.getByRole('button', { name: 'Close the browser' }).press('Tab');
    await expect(frame.getByRole('link')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(name).toBeInViewport();
    await page.keyboard.press('Tab');
    await page.keyboard.type('Aa');
    await page.keyboard.press('ArrowLeft');
    await passTime(page, 3);
    await expect(heading).toHaveText(/Load [3-9]/);
    await page.keyboard.type('d');
    await expect(name).toHaveValue('Ada');
    await expect(name).toBeInViewport();
  });

  await test.step('Tab, F6, Escape and drags get past the frame', async () => {
    await page.keyboard.press('Tab');
    await expect(pane.locator(':focus:not(iframe)')).toBeVisible();
    await name.press('F6');
    await expect(pane.locator(':focus')).toHaveCount(0);
    await page.locator('[data-fault="power-off"]').click();
    await expect(page.locator('[data-armed]')).toBeAttached();
    await name.press('Escape');
    await expect(page.locator('[data-armed]')).toHaveCount(0);

    const separator = page.getByRole('separator', { name: /browser/i });
    const [edge, before] = [await boxOf(separator), await boxOf(pane.locator('iframe'))];
    await page.mouse.move(edge.x + edge.width / 2, before.y + 20);
    await page.mouse.down();
    await page.mouse.move(edge.x + 50, before.y + 20);
    await page.mouse.up();
    await expect.poll(async () => (await boxOf(pane.locator('iframe'))).width).toBeLessThan(before.width - 30);
  });

  await test.step('a form is sent, and what is too large gets a message', async () => {
    await name.fill('x'.repeat(70_000));
    await name.press('Enter');
    await expect(pane.getByRole('alert')).toContainText('64 KiB');
    await name.fill('Ada');
    await name.press('Enter');
    await passTimeUntil(frame.getByText('Signed by Ada'));
    await frame.getByRole('link').click();
    await passTimeUntil(frame.getByText('too many elements or attributes'));
    expect(await page.evaluate(() => history.length)).toBe(entries);
  });
});
