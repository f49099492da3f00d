// The cutaways and Follow as a user reaches and operates them. src/ui/inside/models.full.test.ts checks what the cutaways say.
import { readFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { expectAccessible } from './axe-check.ts';
import { boxOf, dropFault, ONE_WORKER, openPaused, run, RUNNING_PODS } from './cluster-page.ts';
import { listen } from './screen-reader.ts';
import { passTime } from './session.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const region = (page: Page, name: string) => page.getByRole('region', { name: `Inside ${name}` });

async function expectAccessibleCutaway(page: Page): Promise<void> {
  await page.getByRole('main').evaluate((main) => Promise.all(main.getAnimations().map(({ finished }) => finished)));
  await expectAccessible(page, 'main');
}

test('cutaways open, are accessible and take faults, and Follow frames each hop', async ({ page }) => {
  const cluster = await openPaused(page, `${ONE_WORKER}&inside=apiserver`);

  await test.step('each cutaway opens and is accessible, and one is saved as SVG', async () => {
    await run(cluster, 'kubectl get secrets --as="<b>ci</b>"');
    await expect(region(page, 'the API server')).toContainText('User "<b>ci</b>" cannot list');
    await expect(page.getByText('did not run')).toHaveCount(3);
    await expectAccessibleCutaway(page);
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as SVG').click()]);
    const svg = readFileSync(await download.path(), 'utf8');
    expect(svg).toContain('>&lt;b&gt;ci&lt;/b&gt;</text>');
    expect(svg).not.toMatch(/foreignObject|var\(/);

    await page.keyboard.press('Escape');
    await cluster.target('component:cp-1/etcd').click();
    await button(page, 'Look inside').click();
    await expect(region(page, 'etcd').getByRole('button', { name: /^cp-1: leader/ })).toBeVisible();
    await expectAccessibleCutaway(page);

    await button(page, 'Cluster').click();
    await run(cluster, 'kubectl run web --image=nginx');
    await passTime(page, 1);
    await page.keyboard.press('Escape');
    await page.keyboard.press('i');
    for (const [tab, name, text] of [
      ['Controllers', 'the controllers', 'desired'],
      ['Node', 'a node', /1 RunPodSandbox → CNI: (10[\d.]+\d)2 PullImage.*Sandbox: IP address \1/],
      ['Network', 'the network', 'No request'],
    ] as const) {
      await page.getByRole('tab', { name: tab, exact: true }).click();
      await expect(region(page, name)).toContainText(text);
      await expectAccessibleCutaway(page);
    }

    await page.getByRole('tab', { name: 'Machines' }).click();
    await cluster.target('component:cp-1/kube-scheduler').dblclick();
    await expect(page.locator('figcaption')).toContainText('web was bound to worker-');
    await expectAccessibleCutaway(page);
    await page.keyboard.press('Escape');
  });

  await test.step('a cutaway grows out of its component, and Escape returns the focus there', async () => {
    const kubelet = cluster.target('component:worker-1/kubelet');
    const starts = await page.evaluateHandle(() => {
      const found: number[] = [];
      HTMLElement.prototype.animate = function (keyframes, options) {
        const animation = Element.prototype.animate.call(this, keyframes, options);
        const start = new DOMMatrix(String((animation.effect as KeyframeEffect).getKeyframes()[0]?.['transform']));
        // The map starts at its full size.
        if (start.a < 1) found.push(start.e);
        return animation;
      };
      return found;
    });
    const left = (await boxOf(kubelet)).x - (await boxOf(page.getByRole('main'))).x;
    for (const reducedMotion of ['no-preference', 'reduce'] as const) {
      await page.emulateMedia({ reducedMotion });
      await kubelet.press('i');
      await expect(region(page, 'a node')).toBeVisible();
      await expect.poll(async () => (await starts.jsonValue()).length).toBeGreaterThan(0);
      await page.keyboard.press('Escape');
      await expect(kubelet).toBeFocused();
      // In and out, and no more with reduced motion.
      await expect.poll(() => starts.jsonValue()).toEqual([expect.closeTo(left, 0), expect.closeTo(left, 0)]);
    }
  });

  await test.step('the runtime offers commands, and a process is killed by keyboard and by drag', async () => {
    await passTime(page, 3);
    await cluster.target('component:worker-1/containerd').dblclick();
    const process = (name: string) => page.getByRole('button', { name: new RegExp(`^${name} .*PID \\d+`) });
    await expect(process('nginx')).toHaveAccessibleName(/child of containerd-shim$/);
    await expect(page.getByRole('button', { name: /^Network namespace of pause and nginx: 10\./ })).toBeVisible();
    await expectAccessibleCutaway(page);

    const reader = await listen(page);
    const pid = await process('nginx').locator('code').innerText();
    await process('nginx').focus();
    await page.keyboard.press('Enter');
    await reader.hear(new RegExp(`ssh worker-1 pstree -ps ${pid}`));
    // Present hides the terminal, so the button has to bring it back.
    await page.keyboard.press('m');
    await expect(page.locator('.xterm:visible')).toHaveCount(0);
    await button(page, 'Run in terminal').click();
    await passTime(page, 1);
    await expect(page.locator('.xterm:visible')).toContainText(`nginx(${pid})`);

    await process('nginx').focus();
    await page.keyboard.press('k');
    await page.keyboard.press('Enter');
    // The kubelet notices the exit at one relist and the new container at the next, which can take a little over two seconds.
    await passTime(page, 3);
    await reader.hear(/The kubelet restarted container web/);
    await expect(process('nginx').locator('code')).not.toHaveText(pid);

    await dropFault(cluster, 'kill', process('pause'));
    await expect(page.getByText('The pause process of web is killed', { exact: true }).first()).toBeVisible();
    await passTime(page, 3);
    await reader.hear(/Pod web has a new sandbox, but container web is in CrashLoopBackOff/);
    await page.evaluate(() => window.screenReader.stop());
    await button(page, 'Cluster').click();
  });

  await test.step('Follow frames each hop of a command, and the Pod that gets a request', async () => {
    const hop = page.locator('[data-hop]');
    await run(
      cluster,
      'kubectl delete pod web --force; kubectl create service nodeport shop --tcp=80 --node-port=30080',
    );
    await run(cluster, 'kubectl create deployment shop --image=nginx:1.27');
    await passTime(page, 8);
    await button(page, 'Follow my command').click();
    await button(page, 'Next').click();
    for (const part of ['etcd', 'controller', 'controller', 'scheduler', 'kubelet', 'runtime', 'runtime', 'kubelet']) {
      await page.keyboard.press('ArrowRight');
      await expect(hop).toHaveAttribute('data-hop', part);
      await expect(hop.locator('[data-frame]').first()).toBeVisible();
      if (part === 'scheduler') await expect(hop.locator('text')).toHaveText(['watch event', 'write']);
    }
    await page.keyboard.press('Escape');
    await expect(button(page, 'Follow my command')).toBeFocused();

    await run(cluster, 'visit http://10.0.0.21:30080/');
    await passTime(page, 1);
    await page.getByRole('button', { name: 'Follow a request' }).click();
    const request = page.getByRole('group', { name: 'Follow a request' }).getByRole('status');
    await expect(request).toContainText('connects to 10.0.0.21:30080');
    await page.keyboard.press('ArrowRight');
    await expect(request).toContainText('The iptables rules on worker-1');
    const distanceToPod = async (): Promise<number> => {
      const [frame, pod] = [await boxOf(hop.locator('[data-frame]')), await boxOf(page.locator(RUNNING_PODS))];
      return Math.hypot(
        frame.x + frame.width / 2 - pod.x - pod.width / 2,
        frame.y + frame.height / 2 - pod.y - pod.height / 2,
      );
    };
    await expect.poll(distanceToPod).toBeLessThan(2);
  });
});
