// The map and the inspector beside it, on one page that stays open from test to test.
import { expect, test, type Locator, type Page } from '@playwright/test';
import { overlaps } from '../src/ui/stores/map-layout.ts';
import {
  boxOf,
  closeAllPages,
  dropFault,
  faultChips,
  openCluster,
  run,
  RUNNING_PODS,
  showPanel,
  SMALL,
  smallTargets,
  type ClusterPage,
} from './cluster-page.ts';
import { illegibleText } from './legible.ts';
import { crossedLabels } from './map-lines.ts';
import { passTime, pauseRun, resumeRun } from './session.ts';

test.describe.configure({ mode: 'serial' });

let cluster: ClusterPage;
let page: Page;

test.beforeAll(async ({ browser }) => {
  page = await browser.newPage();
  cluster = await openCluster(page, SMALL);
});

test.afterAll(closeAllPages);

const map = () => page.getByRole('main');
const inspector = () => page.getByRole('complementary', { name: 'inspector' });
const title = () => inspector().getByRole('heading', { level: 2 });
const pod = (name: string) =>
  map()
    .locator('[data-shape]')
    .filter({ hasText: `${name}: ` });

test('a pod without a machine is on the map, where a click selects it', async () => {
  await run(cluster, `kubectl run big --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`);
  const waiting = page.getByRole('region', { name: 'unscheduled Pods' });
  for (const size of [
    { width: 1920, height: 1080 },
    { width: 1024, height: 768 },
    { width: 1280, height: 720 },
  ]) {
    await page.setViewportSize(size);
    await pod('big').click();
    await expect(title()).toHaveText('big');
    await waiting.getByRole('button', { name: '1 Pending' }).click();
    await expect(title()).toHaveText('Unscheduled Pods');
    await expect(inspector().getByRole('button', { name: 'big' })).toBeVisible();
    expect(await smallTargets(page, 24)).toEqual([]);
  }
  await run(cluster, 'kubectl delete pod big');
  await expect(waiting).toHaveCount(0);
});

test('the map shows connections, heartbeats and a command’s trail, under the names that it displays', async () => {
  await expect(
    map().getByRole('button', { name: 'API server on cp-1, active, connected to etcd on cp-1' }),
  ).toBeVisible();
  await expect(cluster.target('machine:internet')).toHaveAccessibleName(/^Visitors/);
  const wire = map().locator('[data-uplink="cp-1/kube-apiserver>cp-1"]');
  await expect(wire).toHaveAttribute('data-health', 'up');
  await pauseRun(page);
  await run(cluster, 'kubectl create deployment trail --image=nginx');
  await passTime(page, 2);
  await expect(map().locator('[data-did]')).toHaveText([
    '3 stored the change',
    '2 checked the change',
    '4 created 1 Pod',
    /^5 chose worker-\d$/,
    '6 starts a Pod',
  ]);
  await page.setViewportSize({ width: 390, height: 844 });
  const card = map().locator('[data-size]:has([data-did])');
  await expect(map().locator('.react-flow')).toHaveCount(0);
  await expect(card.locator('[data-did]')).toBeInViewport({ ratio: 0.95 });
  expect(await illegibleText(page, map())).toEqual([]);
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect(card.getByText('kindnet')).toBeVisible();
  await run(cluster, 'kubectl delete deployment trail');
  await run(cluster, 'fault pause worker-2/kubelet');
  await passTime(page, 14);
  await expect(map().locator('[data-did], [data-trail]')).toHaveCount(0);
  await expect(map().locator('[data-heartbeat=late]')).toHaveCount(1);
  await expect(cluster.target('machine:worker-2')).toHaveAccessibleName(/no heartbeat/);
  await run(cluster, 'fault pause cp-1/etcd');
  await expect(wire).toHaveAttribute('data-health', 'broken');
  await run(cluster, 'fault heal all');
  await resumeRun(page);
  await expect(map().locator('[data-heartbeat=late], [data-health=broken]')).toHaveCount(0);
  await expect(page.locator(RUNNING_PODS)).toHaveCount(0);
});

test('one click selects machines, components, links and everything around the cluster', async () => {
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
    await expect(title()).toHaveText(name);
    await expect(inspector()).toContainText(purpose);
  }
  const link = await middleOf(cluster.target('link:balancer|worker-2'));
  await page.mouse.click(link.x, link.y);
  await expect(title()).toHaveText('balancer — worker-2');
  await expect(inspector()).toContainText(/\d+ packets: .*API/);
  await inspector().getByRole('button', { name: 'worker-2' }).click();
  await expect(title()).toHaveText('worker-2');
});

test('a selected workload frames its pods, and the dashboard finds it', async () => {
  await run(cluster, 'kubectl create deployment site --image=nginx --replicas=3');
  await run(cluster, 'kubectl run alone --image=nginx');
  await page.getByRole('tab', { name: 'Dashboard' }).click();
  const row = page.getByRole('row', { name: /site Deployment 3\/3 ready/ });
  await expect(row).toBeVisible();
  await row.click();
  await expect(title()).toHaveText('site');
  await expect(inspector()).toContainText('All 3 desired Pods are Ready.');
  await expect(map().locator('[data-frame="thin"]')).toHaveCount(3);
  await expect(pod('alone')).toHaveAttribute('data-frame', 'none');

  // The keys of k9s.
  await page.keyboard.press('s');
  await page.getByRole('spinbutton', { name: 'replicas' }).fill('1');
  await page.keyboard.press('Enter');
  await expect(page.getByText('deployment.apps/site scaled')).toBeVisible();
  await expect(page.getByRole('row', { name: /site Deployment 1\/1 ready/ })).toBeVisible();
  await page.keyboard.press('d');
  await expect(page.getByLabel('Describe')).toContainText('Replicas:');
  await run(cluster, 'kubectl delete deployment/site && kubectl run other --image=nginx');
  await expect(page.getByText('This object no longer exists.')).toBeVisible();

  // Two rows are deleted together.
  await page.getByRole('button', { name: '‹ Back' }).click();
  await page.getByRole('checkbox', { name: 'mark alone' }).check();
  await page.getByRole('checkbox', { name: 'mark other' }).check();
  await page.getByRole('button', { name: 'Delete', exact: true }).click();
  await page.getByRole('alertdialog', { name: 'Delete 2 pods?' }).getByRole('button', { name: 'Delete' }).click();
  await expect(page.getByText('pod "alone" deleted')).toBeVisible();
  await expect(page.getByRole('checkbox', { name: 'mark other' })).toHaveCount(0);
  await page.getByRole('tab', { name: 'etcd log' }).click();
});

/** Holds back the timers that wait for a second click, however slow the machine is. The handle's function fires them. */
const holdDoubleClickTime = () =>
  page.evaluateHandle(() => {
    const original = window.setTimeout.bind(window);
    const held: (() => void)[] = [];
    const setTimeout = (act: () => void, delay?: number, ...rest: unknown[]) =>
      delay === 500 ? -held.push(act) : original(act, delay, ...rest);
    Object.assign(window, { setTimeout });
    return () => {
      Object.assign(window, { setTimeout: original });
      for (const act of held) act();
    };
  });

test('the map makes room for the inspector once a double click is ruled out, and fingers have 24 px', async () => {
  await run(cluster, 'kubectl create deployment shop --image=nginx --replicas=8');
  await expect(page.locator(RUNNING_PODS)).toHaveCount(8);
  // `last`: the last pod that the inspector does not cover.
  for (const { last, ...size } of [
    { width: 1024, height: 768, last: 0 },
    { width: 1280, height: 720, last: 3 },
  ])
    for (const part of [page.locator(RUNNING_PODS).nth(last), cluster.target('component:worker-2/kubelet')]) {
      await page.setViewportSize(size);
      await page.getByRole('button', { name: 'Close the inspector' }).click();
      await part.hover();
      const before = await boxOf(part);
      expect(Math.min(before.width, before.height)).toBeGreaterThanOrEqual(24);
      const timers = await holdDoubleClickTime();
      await part.click();
      await expect(inspector()).toBeVisible();
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
      // A selected pod has a frame.
      const after = await boxOf(part);
      expect(after.x + after.width / 2).toBeCloseTo(before.x + before.width / 2, 0);
      expect(after.y + after.height / 2).toBeCloseTo(before.y + before.height / 2, 0);
      await timers.evaluate((fire) => fire());
      await expect(cluster.target('machine:internet')).toBeInViewport({ ratio: 0.99 });
      await expect(cluster.target('machine:registry')).toBeInViewport({ ratio: 0.99 });
    }
  // A selection that the inspector would cover stays in view, even while the pointer is on the map.
  await page.getByRole('button', { name: 'Close the inspector' }).click();
  await cluster.target('machine:worker-2').click({ position: { x: 30, y: 12 } });
  await expect(inspector()).toBeVisible();
  await expect(cluster.target('machine:worker-2')).toBeInViewport({ ratio: 0.99 });
  for (const part of await map().locator('[data-target^="component:"], [data-shape]').all()) {
    const { width, height } = await boxOf(part);
    expect(Math.min(width, height), (await part.getAttribute('data-target')) ?? '').toBeGreaterThanOrEqual(24);
  }
});

test('a rollout shows two colours and its trouble in words, and the next selection keeps nothing of it', async () => {
  await run(cluster, 'kubectl scale deployment/shop --replicas=24');
  // Only narrower cards draw twelve Pods as squares under their workload's name.
  await page.setViewportSize({ width: 1024, height: 600 });
  await map()
    .getByRole('button', { name: /^shop ×/ })
    .first()
    .click();
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect(title()).toHaveText('shop');
  await run(
    cluster,
    'kubectl scale deployment/shop --replicas=2 && kubectl set image deployment/shop nginx=nginx:nope',
  );
  await expect(map().locator('[data-shape="pull"] text').last()).toHaveText(/^(ErrImage|ImagePull)/);
  await expect(inspector()).toContainText('old Pods');
  await cluster.target('component:cp-1/etcd').click();
  await expect(title()).toHaveText('etcd on cp-1');
  await expect(inspector().locator('[title^="shop-"]')).toHaveCount(0);
  await run(cluster, 'kubectl set image deployment/shop nginx=nginx:1.27 && kubectl rollout pause deployment/shop');
  const fills = () =>
    page.locator(`${RUNNING_PODS} > path`).evaluateAll((all) => all.map((one) => getComputedStyle(one).fill));
  await expect.poll(async () => new Set(await fills()).size).toBe(2);
  await run(cluster, 'kubectl delete deployment shop');
  await expect(page.locator(RUNNING_PODS)).toHaveCount(0);
});

test('scrolling the etcd log reaches all of its 80 rows', async () => {
  await page.getByRole('tab', { name: 'etcd log' }).click();
  const log = page.getByRole('region', { name: 'etcd log' });
  const rowsAtTop = async () => {
    await log.evaluate((element) => element.scrollTo(0, -element.scrollHeight));
    return log.getByRole('row').count();
  };
  await expect.poll(rowsAtTop).toBe(80);
  await log.evaluate((element) => element.scrollTo(0, 0));
});

test('a switch shows all traffic, and no packet covers text', async () => {
  const dots = map().locator('[data-packets] [d^=M]');
  await page.getByLabel('All traffic').check();
  await page.locator('.xterm:visible').click();
  await page.keyboard.type('kubectl get --raw /version\n');
  for (let sample = 0; sample < 60; sample++) {
    await expect(dots.first()).toBeAttached();
    expect(await crossedLabels(page)).toEqual([]);
  }
  await page.getByLabel('All traffic').uncheck();
  await expect(dots).toHaveCount(0);
});

test('the keyboard reaches and selects every part, and each has a name', async () => {
  const targets = await map()
    .locator('[data-target]:not([data-shape])')
    .evaluateAll((all) => all.map((one) => [one.getAttribute('data-target'), one.getAttribute('aria-label')]));
  expect(targets.length).toBeGreaterThan(20);
  for (const [target, label] of targets) {
    expect(label, target ?? '').toBeTruthy();
    expect(label).not.toContain('term 0');
  }
  // One of each sort: machines differ by their numbers.
  const sorts = new Map(targets.map(([target]) => [target?.replace(/\d+/g, ''), target]));
  for (const target of sorts.values()) {
    await cluster.target(target ?? '').press('Enter');
    const name = (target ?? '').replace(/^\w+:/, '').replace('door', 'your kubectl');
    await expect(title()).toHaveText(name.replace(/(.*)\/(.*)/, '$2 on $1').replace('|', ' — '));
  }
});

test('single-key shortcuts can be turned off, and on again', async () => {
  for (const [setting, view] of [
    ['off', 'Machines'],
    ['on', 'Apps'],
  ] as const) {
    await page.keyboard.press('Control+k');
    await page
      .getByRole('dialog')
      .getByRole('option', { name: /single-key shortcuts/ })
      .click();
    await expect(page.getByText(`Single-key shortcuts are ${setting}.`).first()).toBeVisible();
    await cluster.target('machine:worker-1').press('g');
    await expect(page.getByRole('tab', { name: view })).toHaveAttribute('aria-selected', 'true');
  }
  await page.getByRole('tab', { name: 'Machines' }).click();
});

test('a zoomed map is reset by a button and a key, and fits again after a resize', async () => {
  const view = () => map().locator('.react-flow__viewport').getAttribute('style');
  const reset = page.getByRole('button', { name: /^Reset view/ });
  const fitted = await view();
  for (const back of [() => reset.click(), () => page.keyboard.press('0')]) {
    const { x, y, width, height } = await boxOf(map());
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
  const edge = await boxOf(map());
  const site = await boxOf(cluster.target('machine:registry'));
  expect(site.x + site.width).toBeLessThanOrEqual(edge.x + edge.width);
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect.poll(view).toBe(fitted);
});

test('a request to worker-1 that ends on worker-2 is drawn through worker-1', async () => {
  await run(
    cluster,
    `kubectl run web --image=nginx --port=80 --overrides='{"spec":{"nodeName":"worker-2"}}' && kubectl expose pod web --type=NodePort`,
  );
  await expect(pod('web')).toHaveAttribute('data-shape', 'running');
  await showPanel(page, 'Internet');
  const lanes = map().locator('[data-lane*=">"]');
  await expect(lanes).toHaveCount(0);
  // kube-proxy needs up to a second to learn the endpoint.
  await passTime(page, 2);
  await resumeRun(page);
  await page.getByLabel('how often').selectOption('every 500 ms');
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await expect
    .poll(() => lanes.evaluateAll((all) => all.map((lane) => lane.getAttribute('data-lane'))))
    .toEqual(['internet>worker-1', 'worker-1>worker-2']);
  const requests = map().getByRole('group', { name: 'requests' });
  await expect(requests).toHaveText('100% served');
  await expect(requests).toHaveAttribute('title', 'The last ten seconds');
  expect(await crossedLabels(page)).toEqual([]);
  await page.getByRole('list', { name: 'recurring requests' }).getByRole('button', { name: 'Stop' }).click();
  await passTime(page, 15);
  await resumeRun(page);
  await expect(requests).toHaveAttribute('title', 'All requests so far');
});

test('a dragged Pod leaves its machine in place, and offers what does work', async () => {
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
  await run(cluster, `kubectl run spare --image=nginx --overrides='{"spec":{"nodeName":"worker-2"}}'`);
  await drag('Apps', page.locator('[data-key$="/spare"]'));
  await expect(offer.getByRole('button', { name: 'Drain worker-2' })).toBeVisible();
  await offer.getByRole('button', { name: 'Delete the Pod' }).click();
  await expect(cluster.terminal).toContainText('pod "spare" deleted');
  await page.getByRole('tab', { name: 'Machines' }).click();
  await run(cluster, 'kubectl wait --for=delete pod/spare');
});

test('a preview leaves its target in view, and the fault’s chip sits on it and moves nothing', async () => {
  const worker = cluster.target('machine:worker-2');
  const preview = page.getByRole('region', { name: 'preview, not applied yet' });
  await page.getByRole('button', { name: 'Close the inspector' }).click();
  for (const size of [
    { width: 390, height: 844 },
    { width: 1280, height: 720 },
  ]) {
    await page.setViewportSize(size);
    await expect(map().locator('.react-flow')).toHaveCount(size.width > 390 ? 1 : 0);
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
  expect(await illegibleText(page, map())).toEqual([]);
  await heal.last().click();
  await expect(heal).toHaveCount(1);
  await heal.press('Enter');
  await expect(worker).toBeFocused();
  await expect(heal).toHaveCount(0);
  await expect(inspector()).toHaveCount(0);
});

test('a fault that is dropped on nothing says what it needs', async () => {
  await dropFault(cluster, 'partition', await boxOf(map().getByRole('heading', { name: 'Outside' })));
  await expect(page.getByText('Nothing is there. Cut network needs a machine, a link or a Pod.').first()).toBeVisible();
});

test('Reality shows what runs, although the API has forgotten it; Belief shows the API', async () => {
  await page.evaluate(() => window.kubarium.session()?.input({ kind: 'fault', command: 'pause worker-2/kubelet' }));
  await run(cluster, 'kubectl delete pod web --force --grace-period=0');
  await run(cluster, 'clear');
  await run(cluster, 'kubectl get pods');
  await expect(cluster.terminal).toContainText('No resources found');
  await expect(pod('web')).toHaveAttribute('data-shape', 'running');
  await run(cluster, 'ssh worker-2 crictl ps | grep default');
  await expect(cluster.terminal).toContainText(/Running\s+web/);

  await page.keyboard.press('Escape');
  await page.keyboard.press('b');
  await expect(pod('web')).toHaveCount(0);
  await expect(cluster.target('machine:worker-2')).toContainText('Node Ready');
  await page.getByRole('tab', { name: 'Reality' }).click();
  await page.evaluate(() => window.kubarium.session()?.input({ kind: 'fault', command: 'heal all' }));
  await expect(pod('web')).toHaveCount(0);
});

/** A point on a line of the map. */
function middleOf(line: Locator): Promise<{ x: number; y: number }> {
  return line.evaluate((element) => {
    const path = element as SVGPathElement;
    const point = path.getPointAtLength(path.getTotalLength() * 0.9);
    const { x, y } = point.matrixTransform(path.getScreenCTM() ?? undefined);
    return { x, y };
  });
}
