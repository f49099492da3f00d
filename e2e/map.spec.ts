// What the map draws where, and how it takes faults. page/map.full.test.ts and page/faults.full.test.ts have the checks that need no layout.
import { expect, test, type Locator, type Page } from '@playwright/test';
import { overlaps } from '../src/ui/stores/map-layout.ts';
import { expectAccessible } from './axe-check.ts';
import {
  boxOf,
  choose,
  closeAllPages,
  dropFault,
  faultChips,
  holdProver,
  openPaused,
  pasteLine,
  run,
  RUNNING_PODS,
  showPanel,
  smallTargets,
  type ClusterPage,
} from './cluster-page.ts';
import { becomePhone, watchToasts } from './fault-page.ts';
import { illegibleText } from './legible.ts';
import { crossedLabels } from './map-lines.ts';
import { passTime, passTimeUntil, pauseRun, resumeRun } from './session.ts';

/** In milliseconds: how long the map waits for a second click, and how long an error stays on the page. */
const DOUBLE_CLICK_TIME = 500;
const ERROR_TOAST_TIME = 8_000;

/** Holds back the page's timers of one length, however slow the machine is. The returned function fires them. */
async function holdTimers(page: Page, milliseconds: number): Promise<() => Promise<void>> {
  const release = await page.evaluateHandle((heldDelay) => {
    const original = window.setTimeout.bind(window);
    const held: (() => void)[] = [];
    const setTimeout = (act: () => void, delay?: number, ...rest: unknown[]) =>
      delay === heldDelay ? -held.push(act) : original(act, delay, ...rest);
    Object.assign(window, { setTimeout });
    return () => {
      Object.assign(window, { setTimeout: original });
      for (const act of held) act();
    };
  }, milliseconds);
  return () => release.evaluate((fire) => fire());
}

/** A point on a line of the map. */
function middleOf(line: Locator): Promise<{ x: number; y: number }> {
  return line.evaluate((element) => {
    const path = element as SVGPathElement;
    const point = path.getPointAtLength(path.getTotalLength() * 0.9);
    const { x, y } = point.matrixTransform(path.getScreenCTM() ?? undefined);
    return { x, y };
  });
}

// The tests share one cluster, and the first leaves it healthy and without Pods.
test.describe.configure({ mode: 'serial' });
let cluster: ClusterPage;

test.beforeAll(async ({ browser }) => {
  const page = await browser.newPage();
  // Selecting a broken Pod or workload starts a search that replays the run many times.
  await holdProver(page.context());
  cluster = await openPaused(page);
});
test.afterAll(closeAllPages);

test('the map can be read, clicked, zoomed and dragged at every size', async () => {
  const { page } = cluster;
  const map = page.getByRole('main');
  const inspector = page.getByRole('complementary', { name: 'inspector' });
  const title = inspector.getByRole('heading', { level: 2 });
  const pod = (name: string) => map.locator('[data-shape]').filter({ hasText: `${name}: ` });
  const runningPods = page.locator(RUNNING_PODS);

  await test.step('a Pod without a node is on the map, where a click selects it', async () => {
    await run(cluster, `kubectl run big --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`);
    const waiting = page.getByRole('region', { name: 'unscheduled Pods' });
    await passTimeUntil(waiting);
    for (const size of [
      { width: 1920, height: 1080 },
      { width: 1024, height: 768 },
      { width: 1280, height: 720 },
    ]) {
      await page.setViewportSize(size);
      await pod('big').click();
      await expect(title).toHaveText('big');
      await waiting.getByRole('button', { name: '1 Pending' }).click();
      await expect(title).toHaveText('Unscheduled Pods');
      await expect(inspector.getByRole('button', { name: 'big' })).toBeVisible();
      expect(await smallTargets(page, 24)).toEqual([]);
    }
    await run(cluster, 'kubectl delete pod big');
    await expect(waiting).toHaveCount(0);
  });

  await test.step('a command’s trail is legible on a phone', async () => {
    await expect(
      map.getByRole('button', { name: 'API server on cp-1, active, connected to etcd on cp-1' }),
    ).toBeVisible();
    await run(cluster, 'kubectl create deployment shop --image=nginx');
    await passTime(page, 2);
    await page.setViewportSize({ width: 390, height: 844 });
    const card = map.locator('[data-size]:has([data-did])');
    await expect(map.locator('.react-flow')).toHaveCount(0);
    await expect(card.locator('[data-did]')).toBeInViewport({ ratio: 0.95 });
    expect(await illegibleText(page, map)).toEqual([]);
    await page.setViewportSize({ width: 1280, height: 720 });
    await expect(card.getByText('kindnet')).toBeVisible();
  });

  await test.step('one click selects machines, components, links and everything around the cluster', async () => {
    for (const [target, name, purpose] of [
      ['machine:worker-1', 'worker-1', 'runs your containers'],
      ['machine:laptop', 'laptop', 'kubectl sends your commands'],
      ['machine:balancer', 'balancer', 'one address'],
      ['machine:internet', 'internet', 'Visitors'],
      ['machine:registry', 'registry', 'container images'],
      ['component:cp-1/kube-scheduler', 'kube-scheduler on cp-1', 'chooses a node'],
      ['component:cp-1/etcd', 'etcd on cp-1', 'stores all of the cluster'],
    ] as const) {
      await cluster.target(target).click(target.startsWith('machine') ? { position: { x: 12, y: 8 } } : {});
      await expect(title).toHaveText(name);
      await expect(inspector).toContainText(purpose);
    }
    const link = await middleOf(cluster.target('link:balancer|worker-2'));
    await page.mouse.click(link.x, link.y);
    await expect(title).toHaveText('balancer — worker-2');
    await passTimeUntil(inspector.filter({ hasText: /\d+ packets: .*API/ }));
    await inspector.getByRole('button', { name: 'worker-2' }).click();
    await expect(title).toHaveText('worker-2');
  });

  await test.step('the map makes room for the inspector once a double click is ruled out, and fingers have 24 px', async () => {
    await run(cluster, 'kubectl scale deployment/shop --replicas=8');
    await passTimeUntil(runningPods.nth(7), 3);
    await expect(runningPods).toHaveCount(8);
    // `last`: the last pod that the inspector does not cover.
    for (const { last, ...size } of [
      { width: 1024, height: 768, last: 0 },
      { width: 1280, height: 720, last: 3 },
    ])
      for (const part of [runningPods.nth(last), cluster.target('component:worker-2/kubelet')]) {
        await page.setViewportSize(size);
        await page.getByRole('button', { name: 'Close the inspector' }).click();
        await part.hover();
        const before = await boxOf(part);
        expect(Math.min(before.width, before.height)).toBeGreaterThanOrEqual(24);
        const fireTimers = await holdTimers(page, DOUBLE_CLICK_TIME);
        await part.click();
        await expect(inspector).toBeVisible();
        await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
        // A selected pod has a frame.
        const after = await boxOf(part);
        expect(after.x + after.width / 2).toBeCloseTo(before.x + before.width / 2, 0);
        expect(after.y + after.height / 2).toBeCloseTo(before.y + before.height / 2, 0);
        await fireTimers();
        await expect(cluster.target('machine:internet')).toBeInViewport({ ratio: 0.99 });
        await expect(cluster.target('machine:registry')).toBeInViewport({ ratio: 0.99 });
      }
    // A selection that the inspector would cover stays in view, even while the pointer is on the map.
    await page.getByRole('button', { name: 'Close the inspector' }).click();
    await cluster.target('machine:worker-2').click({ position: { x: 30, y: 12 } });
    await expect(inspector).toBeVisible();
    await expect(cluster.target('machine:worker-2')).toBeInViewport({ ratio: 0.99 });
    const smallParts = map.locator('[data-target^="component:"], [data-shape]');
    const tooSmall = (parts: Element[]) =>
      parts
        .filter((part) => {
          const { width, height } = part.getBoundingClientRect();
          return Math.min(width, height) < 24;
        })
        .map((part) => part.getAttribute('data-target'));
    await expect.poll(() => smallParts.evaluateAll(tooSmall)).toEqual([]);
  });

  await test.step('a rollout shows two colours and its trouble in words, and the next selection keeps nothing of it', async () => {
    await run(cluster, 'kubectl cordon worker-2 && kubectl scale deployment/shop --replicas=16');
    await passTimeUntil(runningPods.nth(15), 3);
    // Only narrower cards draw twelve Pods as squares under their workload's name.
    await page.setViewportSize({ width: 1024, height: 600 });
    await map
      .getByRole('button', { name: /^shop ×/ })
      .first()
      .click();
    await page.setViewportSize({ width: 1280, height: 720 });
    await expect(title).toHaveText('shop');
    await run(
      cluster,
      'kubectl scale deployment/shop --replicas=2 && kubectl set image deployment/shop nginx=nginx:nope',
    );
    await passTime(page, 5);
    await passTimeUntil(map.locator('[data-shape="pull"]'));
    await expect(map.locator('[data-shape="pull"] text').last()).toHaveText(/^(ErrImage|ImagePull)/);
    await expect(inspector).toContainText('old Pods');
    await cluster.target('component:cp-1/etcd').click();
    await expect(title).toHaveText('etcd on cp-1');
    await expect(inspector.locator('[title^="shop-"]')).toHaveCount(0);
    await run(cluster, 'kubectl set image deployment/shop nginx=nginx:1.27 && kubectl rollout pause deployment/shop');
    await passTime(page, 5);
    const fills = () =>
      page.locator(`${RUNNING_PODS} > path`).evaluateAll((all) => all.map((one) => getComputedStyle(one).fill));
    await expect.poll(async () => new Set(await fills()).size).toBe(2);
    await run(cluster, 'kubectl delete deployment shop && kubectl uncordon worker-2');
    await passTimeUntil(map.filter({ hasNot: runningPods }), 2);
  });

  await test.step('scrolling the etcd log reaches all of its 80 rows', async () => {
    const log = page.getByRole('region', { name: 'etcd log' });
    const rowsAtTop = async () => {
      await log.evaluate((element) => element.scrollTo(0, -element.scrollHeight));
      return log.getByRole('row').count();
    };
    await expect.poll(rowsAtTop).toBe(80);
    await log.evaluate((element) => element.scrollTo(0, 0));
  });

  await test.step('a switch shows all traffic, and no packet covers text', async () => {
    const dots = map.locator('[data-packets] [d^=M]');
    await page.getByLabel('All traffic').check();
    // Packets only move while the clock runs.
    await resumeRun(page);
    await pasteLine(page, 'kubectl get --raw /version');
    expect(await crossedLabels(page, 60)).toEqual([]);
    await page.getByLabel('All traffic').uncheck();
    await expect(dots).toHaveCount(0);
    await pauseRun(page);
  });

  await test.step('a zoomed map is reset by a button and a key, and fits again after a resize', async () => {
    await cluster.target('machine:worker-1').focus();
    const view = () => map.locator('.react-flow__viewport').getAttribute('style');
    const reset = page.getByRole('button', { name: /^Reset view/ });
    const fitted = await view();
    for (const back of [() => reset.click(), () => page.keyboard.press('0')]) {
      const { x, y, width, height } = await boxOf(map);
      await page.mouse.move(x + width / 2, y + height - 60);
      await page.mouse.wheel(0, -400);
      await expect(reset).toBeVisible();
      expect(await view()).not.toBe(fitted);
      await back();
      await expect(reset).toHaveCount(0);
      expect(await view()).toBe(fitted);
    }
    await page.setViewportSize({ width: 1024, height: 768 });
    await expect(cluster.target('machine:registry')).toBeInViewport({ ratio: 0.99 });
    const edge = await boxOf(map);
    const site = await boxOf(cluster.target('machine:registry'));
    expect(site.x + site.width).toBeLessThanOrEqual(edge.x + edge.width);
    await page.setViewportSize({ width: 1280, height: 720 });
    await expect.poll(view).toBe(fitted);
  });

  await test.step('the lanes of a forwarded request cross no text', async () => {
    await run(
      cluster,
      `kubectl run web --image=nginx --port=80 --overrides='{"spec":{"nodeName":"worker-2"}}' && kubectl expose pod web --type=NodePort`,
    );
    await passTimeUntil(pod('web').and(runningPods), 2);
    // kube-proxy needs up to a second to learn the endpoint.
    await passTime(page, 2);
    await showPanel(page, 'Internet');
    await page.getByLabel('how often').selectOption('every 500 ms');
    await page.getByRole('button', { name: 'Open', exact: true }).click();
    await passTime(page, 3);
    await expect(map.locator('[data-lane*=">"]')).toHaveCount(2);
    expect(await crossedLabels(page)).toEqual([]);
    await page.getByRole('list', { name: 'recurring requests' }).getByRole('button', { name: 'Stop' }).click();
  });

  await test.step('a preview leaves its target in view, and the fault’s chip sits on it and moves nothing', async () => {
    const worker = cluster.target('machine:worker-2');
    const preview = page.getByRole('region', { name: 'preview, not applied yet' });
    await page.getByRole('button', { name: 'Close the inspector' }).click();
    for (const size of [
      { width: 390, height: 844 },
      { width: 1280, height: 720 },
    ]) {
      await page.setViewportSize(size);
      await expect(map.locator('.react-flow')).toHaveCount(size.width > 390 ? 1 : 0);
      await worker.press('x');
      await expect(preview).toBeInViewport({ ratio: 1 });
      expect(overlaps(await boxOf(preview), await boxOf(worker))).toBe(false);
      await page.keyboard.press('Escape');
    }
    const square = pod('web').locator('> path').first();
    const before = await boxOf(square);
    await run(cluster, 'fault partition worker-2');
    await run(cluster, 'fault pause pod/web');
    const heal = worker.getByRole('button', { name: /^Heal/ });
    await expect(worker.locator('[data-fault-chip]')).toHaveText([/^Cut off/, /^web paused/]);
    expect(await boxOf(square)).toEqual(before);
    expect(await illegibleText(page, map)).toEqual([]);
    await heal.last().click();
    await expect(heal).toHaveCount(1);
    await heal.press('Enter');
    await expect(worker).toBeFocused();
    await expect(heal).toHaveCount(0);
    await expect(inspector).toHaveCount(0);
  });

  await test.step('a dragged Pod leaves its machine in place, and offers what does work', async () => {
    const offer = page.getByRole('dialog', { name: 'Pods never move' });
    const drag = async (view: string, part: Locator): Promise<void> => {
      await page.getByRole('tab', { name: view }).click();
      await part.hover();
      await page.mouse.down();
      const { x, y } = await boxOf(cluster.target('machine:worker-1'));
      await page.mouse.move(x + 40, y + 20, { steps: 4 });
      await expect(page.getByRole('status', { name: 'Pods never move' })).toContainText('stays on worker-2');
      await page.mouse.up();
      await expect(offer).toContainText('nothing would replace it');
    };
    await drag('Machines', pod('web'));
    await expect(faultChips(page)).toHaveCount(0);
    await page.keyboard.press('Escape');
    await expect(offer).toHaveCount(0);
    await drag('Apps', page.locator('[data-key$="/pods/default/web"]'));
    await expect(offer.getByRole('button', { name: 'Drain worker-2' })).toBeVisible();
    await offer.getByRole('button', { name: 'Delete the Pod' }).click();
    await passTimeUntil(cluster.terminal.filter({ hasText: 'pod "web" deleted' }), 0.2);
    await page.getByRole('tab', { name: 'Machines' }).click();
    await passTimeUntil(map.filter({ hasNot: page.locator('[data-key$="/pods/default/web"]') }));
  });

  await test.step('a fault that is dropped on nothing says what it needs', async () => {
    const hideToast = await holdTimers(page, ERROR_TOAST_TIME);
    await dropFault(cluster, 'partition', await boxOf(map.getByRole('heading', { name: 'Outside' })));
    await expect(
      page.getByText('Nothing is there. Cut network needs a machine, a link or a Pod.').first(),
    ).toBeVisible();
    await hideToast();
  });
});

test('the mouse, the keyboard and a finger inject faults', async () => {
  const { page } = cluster;
  const machine = (name: string) => cluster.target(`machine:${name}`);
  const moreFaults = page.getByRole('button', { name: 'More faults', exact: true });
  const preview = page.getByRole('region', { name: /^preview/ }).getByRole('heading', { level: 3 });
  const lastToast = await watchToasts(page);
  await run(cluster, 'kubectl create deployment web --image=nginx --replicas=2');
  await passTime(page, 5);

  await test.step('every label fits the toolbar', async () => {
    await choose(page, 'Keep all faults in the toolbar', 'More faults');
    await expect(page.locator('[data-fault]')).toHaveCount(22);
    const cutLabels = await page
      .locator('[data-fault] span')
      .evaluateAll((labels) =>
        labels
          .filter((label) => label.scrollWidth > label.clientWidth || label.clientHeight >= 24)
          .map((label) => label.textContent),
      );
    expect(cutLabels).toEqual([]);
    await choose(page, 'Keep three faults in the toolbar', 'More faults');
  });

  await test.step('a fault is dragged out of the menu, and the target rejects it', async () => {
    await dropFault(cluster, 'torn-write', machine('worker-1'));
    await expect.poll(async () => (await lastToast()).text).toContain('No etcd runs on worker-1');
  });

  await test.step('the keyboard arms a fault, previews it on each stop and injects it', async () => {
    await page.getByRole('tab', { name: 'Machines' }).press('x');
    await expect(
      page.getByText('Cut network: click a machine, a link or a Pod (or ↓ and Enter), Esc to cancel'),
    ).toBeVisible();
    await page.keyboard.press('ArrowDown');
    await expect(page.locator('[data-target]:focus')).toHaveCount(1);
    await machine('worker-2').focus();
    await expect(preview).toHaveText('Cut network: worker-2');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('button', { name: /^Heal: traffic is blocked between worker-2/ })).toBeVisible();
    await machine('worker-2').press('h');
    await expect(faultChips(page)).toHaveCount(0);
  });

  await test.step('the keyboard switches the chaos monkey on and off', async () => {
    const toggle = page.getByRole('menuitemcheckbox', { name: /Chaos monkey/ });
    await moreFaults.press('Enter');
    await toggle.press('Enter');
    await expect(page.getByLabel('Scope')).toBeFocused();
    for (const key of ['ArrowDown', 'Tab', 'ArrowUp']) await page.keyboard.press(key);
    await expect(page.getByRole('dialog')).toContainText('fault monkey pods every 10s');
    await page.getByRole('button', { name: 'Start', exact: true }).press('Enter');
    await expect(page.getByRole('region', { name: 'active faults' })).toBeVisible();
    await passTime(page, 11);
    await moreFaults.press('Enter');
    await toggle.press('Enter');
    const summary = page.getByRole('region', { name: 'Chaos monkey summary' });
    await expect(summary).toContainText('It injected');
    await expectAccessible(page, '[aria-label="Chaos monkey summary"]');
    await summary.getByRole('button', { name: 'Close' }).click();
  });

  const device = await page.context().newCDPSession(page);
  await device.send('Emulation.setTouchEmulationEnabled', { enabled: true });
  const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...touchPoints: { x: number; y: number }[]) =>
    device.send('Input.dispatchTouchEvent', { type, touchPoints });

  await test.step('a tap arms a fault, and a tap on the map injects it', async () => {
    const tap = async (target: Locator): Promise<void> => {
      const { x, y, width } = await boxOf(target);
      await touch('touchStart', { x: x + width - 30, y: y + 10 });
      await touch('touchEnd');
    };
    await tap(page.locator('[data-fault=power-off]'));
    await expect(machine('worker-2')).toHaveAttribute('data-accepts');
    await tap(machine('worker-2'));
    await expect(machine('worker-2')).toHaveAttribute('data-state', 'off');
  });

  await test.step('on a phone, a finger holds an entry and drags it, and the toast leaves Pause free', async () => {
    await becomePhone(page);
    await moreFaults.click();
    const entry = page.getByRole('menuitem', { name: 'Kill process', exact: true });
    const from = await boxOf(entry);
    await touch('touchStart', { x: from.x + 99, y: from.y + 9 });
    await expect(entry).toHaveAttribute('data-held');
    await touch('touchMove', { x: from.x + 99, y: from.y - 40 });
    await expect(page.getByRole('menu')).toHaveCSS('opacity', '0');
    const to = await boxOf(cluster.target('component:worker-1/kubelet'));
    await touch('touchMove', { x: to.x + to.width / 2, y: to.y + to.height / 2 });
    await touch('touchEnd');
    await expect
      .poll(async () => (await passTime(page, 0.1), (await lastToast()).text))
      .toContain('(fault kill worker-1/kubelet)');
    const bar = await boxOf(page.getByRole('banner'));
    expect((await lastToast()).top).toBeGreaterThan(bar.y + bar.height);
  });
});
