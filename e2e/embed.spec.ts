import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { expect, test, type Page } from '@playwright/test';
import { must } from '../src/lib/assert.ts';
import { seal } from '../src/lib/sealed-text.ts';
import { expectAccessible } from './axe-check.ts';
import { BARE, closeAllPages, openPaused } from './cluster-page.ts';
import { button } from './saved-runs.ts';

const TITLE = 'One "write" & <its> way';

/** A deck on another origin, without any of our headers. */
let slide = '';
let deckUrl = '';
const deck = createServer((_, response) => {
  response.writeHead(200, { 'content-type': 'text/html' }).end(`<html lang="en"><title>Deck</title>${slide}`);
});
test.beforeAll(async () => {
  await new Promise<void>((resolve) => deck.listen(0, '127.0.0.1', resolve));
  const address = deck.address();
  deckUrl = `http://localhost:${typeof address === 'object' ? address?.port : ''}/`;
});
test.afterAll(closeAllPages);
test.afterAll(() => void deck.close().closeAllConnections());

/** Chromium refuses all storage to a frame of another site. A deck on 127.0.0.1 is only another origin. */
async function show(page: Page, html: string, host = 'localhost') {
  slide = html;
  await page.goto(deckUrl.replace('localhost', host));
  return page.frameLocator('iframe');
}

const frameOf = (address: string): string => `<iframe title="a" src="${address}" width="1100" height="620"></iframe>`;
const send = (page: Page, message: object) => page.evaluate((data) => frames[0]?.postMessage(data, '*'), message);

/** Returns the iframe of a new run. */
async function shareForSlides(page: Page): Promise<string> {
  await openPaused(page, BARE);
  await button(page, 'Share').click();
  await page.getByLabel('Title').fill(TITLE);
  await page.getByRole('button', { name: 'Copy an iframe' }).click();
  return page.getByLabel('HTML for a slide').inputValue();
}

test('Share gives a frame, which waits for a click, obeys its deck and stores nothing', async ({
  page: author,
  browser,
  baseURL,
}) => {
  const iframe = await shareForSlides(author);
  await author.close();

  const context = await browser.newContext({ serviceWorkers: 'allow' });
  const page = await context.newPage();
  const requests: string[] = [];
  context.on('request', (request) => requests.push(request.url()));
  page.on('websocket', (socket) => requests.push(socket.url()));
  const frame = await show(page, iframe, '127.0.0.1');
  await expect(frame.getByRole('heading')).toHaveText(TITLE);
  await send(page, { kubarium: 'play' });
  await expectAccessible(must(page.frames()[1]));
  expect(requests.filter((url) => /\/hub-/.test(url))).toEqual([]);
  await expect(frame.getByRole('link')).toHaveAttribute('href', `${baseURL}/${/#r=[^"]+/.exec(iframe)?.[0]}`);

  await frame.getByRole('button', { name: 'Run' }).click();
  await expect(frame.getByRole('button', { name: 'From the start' })).toBeVisible();
  await expect(frame.locator('[data-target="machine:worker-1"]')).toBeVisible();
  await expectAccessible(must(page.frames()[1]));
  const clock = frame.locator('header output');
  await send(page, { kubarium: 'seek', seconds: 3.5 });
  await expect(clock).toHaveText('0:03.500');
  await send(page, { kubarium: 'play' });
  await expect(clock).not.toHaveText('0:03.500');
  await send(page, { kubarium: 'pause' });
  await expect(frame.getByRole('button', { name: /^(Replay|Run)$/ })).toBeVisible();

  const facts = await frame.locator('body').evaluate(async () => ({
    isolated: crossOriginIsolated,
    databases: await indexedDB.databases(),
    serviceWorkers: (await navigator.serviceWorker.getRegistrations()).length,
  }));
  expect(facts).toEqual({ isolated: false, databases: [], serviceWorkers: 0 });
  expect(requests.some((url) => /\/hub-/.test(url))).toBe(true);
  expect(requests.filter((url) => url.startsWith('ws'))).toEqual([]);

  await test.step('only embed.html may be framed, and the poster of a bad address has no button', async () => {
    const [embed, index] = await Promise.all([context.request.get('./embed.html'), context.request.get('./')]);
    expect(await index.text()).toContain('kubarium-door');
    expect(await embed.text()).not.toContain('kubarium-door');
    expect(index.headers()['content-security-policy']).toContain("frame-ancestors 'none'");
    const broken = await show(page, frameOf(`${baseURL}/embed.html#lesson=none`));
    await expect(broken.getByRole('status')).toContainText('There is no lesson "none"');
    await expect(broken.getByRole('button')).toHaveCount(0);
  });
  await context.close();
});

test('a frame of another site sets up an example and plays a lesson @sweep', async ({ page, baseURL }) => {
  const example = await show(page, frameOf(`${baseURL}/embed.html#example=self-healing&controlPlanes=1&workers=2`));
  await example.getByRole('button', { name: 'Run' }).click();
  await example.getByRole('button', { name: 'Delete a Pod' }).click();
  await expect(example.getByRole('region', { name: 'story' })).toContainText(/deleted|replaced/);

  const lesson = seal(await readFile('src/ui/lessons/fixtures/pull-the-plug.md', 'utf8'));
  const frame = await show(page, frameOf(`${baseURL}/embed.html#lesson-text=${lesson}`));
  await frame.getByRole('button', { name: 'Run' }).click();
  await expect(frame.getByRole('region', { name: 'lesson' })).toHaveAttribute('data-step', '0');
  await expect(frame.locator('.xterm')).toBeVisible();
});
