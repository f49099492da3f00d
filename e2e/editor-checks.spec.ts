// What Monaco completes, explains and marks in an image description, a Helm template and a custom resource.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { packChart } from '../src/cli/helm/chart/archive.ts';
import { textToBytes } from '../src/lib/byte-text.ts';
import { custom, DEFINE, ODD_POD, OPERATE } from '../src/ui/selectors/custom-kinds.testing.ts';
import { expectAccessible } from './axe-check.ts';
import { ONE_WORKER, openPaused, pasteLine, run } from './cluster-page.ts';
import { replayInNode } from './replay.ts';
import { passTimeUntil, recordingOf } from './session.ts';

const metadata = (name: string): string => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n`;
const SUBCHART = { 'Chart.yaml': metadata('base'), 'templates/_image.tpl': '{{ define "image" }}nginx:1.27{{ end }}' };
/** It renders only if the helper, the ignore file and the binary archive all arrive. */
const CHART = {
  'Chart.yaml': metadata('store'),
  'values.yaml': 'replicas: 1',
  '.helmignore': '*.bak\n',
  'charts/base-1.0.0.tgz': packChart('base', new Map(Object.entries(SUBCHART))),
  'templates/broken.bak': '{{',
  'templates/_helpers.tpl': '{{ define "labels" }}{app: {{ .Release.Name -}} }{{ end }}',
  'templates/app.yaml': `apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels: {{ include "labels" . }}
  template:
    metadata:
      labels: {{ include "labels" . }}
    spec:
      containers:
        - name: web
          image: {{ include "image" . }}
`,
};

async function dropChart(page: Page): Promise<void> {
  const folder = test.info().outputPath('store');
  for (const [path, text] of Object.entries(CHART)) {
    mkdirSync(dirname(`${folder}/${path}`), { recursive: true });
    writeFileSync(`${folder}/${path}`, textToBytes(text));
  }
  const browser = await page.context().newCDPSession(page);
  const data = { items: [], files: [folder], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await browser.send('Input.dispatchDragEvent', { type, x: 400, y: 300, data });
}

/** Replaces the text of the editor. Pasting does not indent. */
async function write(page: Page, text: string): Promise<void> {
  // A pointer that rested on the text would open a hover at some point.
  await page.getByRole('textbox', { name: /^manifest/ }).focus();
  await page.keyboard.press('Control+a');
  await page.evaluate((pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    document.activeElement?.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, text);
}

async function expectSuggestions(page: Page, text: string, names: string[]): Promise<void> {
  const suggestions = page.locator('.suggest-widget .monaco-list-row');
  await write(page, text);
  await page.keyboard.press('Control+Space');
  await expect(suggestions.first()).toBeInViewport();
  await expect(suggestions).toContainText(names);
  await page.keyboard.press('Escape');
}

async function expectHover(page: Page, field: string, text: string): Promise<void> {
  await page.locator('.view-line').getByText(field, { exact: true }).hover();
  await expect(page.locator('.monaco-hover:visible').getByText(text)).toBeInViewport();
  await page.mouse.move(0, 0);
}

test('the editor knows an image description, a dropped chart and a custom kind', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
  const cluster = await openPaused(page, ONE_WORKER);
  const pea = page.getByRole('region', { name: 'Pod (example.org) pea' });
  const site = page.getByRole('button', { name: 'Site · Ready blog' });
  const marks = page.locator('.monaco-editor :is(.squiggly-warning, .squiggly-error)');
  const apply = page.getByRole('button', { name: 'Apply', exact: true });
  const openFile = async (path: string): Promise<void> => {
    await page.getByRole('tab', { name: 'Editor', exact: true }).click();
    await page.getByRole('combobox', { name: 'file' }).selectOption(path);
    await expect(page.getByRole('textbox', { name: `manifest ${path}` })).toBeAttached();
  };

  await test.step('image.yaml has its own schema, and manifests keep theirs', async () => {
    const head = 'image: example.com/shop:1\n';
    await openFile('image.yaml');
    await expectSuggestions(page, head, ['counters', 'dependencies']);
    await expectSuggestions(page, `${head}routes:\n  /:\n    `, ['call', 'html', 'increment', 'redirect', 'status']);
    await expectSuggestions(page, `${head}dependencies:\n  db:\n    `, ['failure', 'tcp', 'timeout', 'url']);
    await write(page, `${head}routes:\n  /: {status: 700}\n  /a: {body: x}\n  /b: ok\n`);
    await expect(marks).toHaveCount(2);
    await expectHover(page, 'routes', 'Responses by path');
    await write(page, 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\nimage: x\n');
    await expect(marks).toHaveCount(1);
    await write(page, `${head}routes:\n  POST /: {increment: hits}\ncounters: {hits: memory}\n`);
    await expect(marks).toHaveCount(0);
    await apply.click();
    await passTimeUntil(cluster.terminal.getByText('1: digest: sha256:'));
  });

  await test.step('a dropped folder arrives whole, and Node replays it to the same hash', async () => {
    await dropChart(page);
    // The toast goes away, but its text stays for screen readers.
    await expect(page.getByText('run: helm install store ~/store').first()).toBeAttached();
    await run(cluster, 'clear; helm template store ~/store | grep image:');
    await expect(cluster.terminal).toContainText('image: nginx:1.27');
    expect(replayInNode(await recordingOf(page), 'in-thread')).toMatchObject({ same: true });
  });

  await test.step("a template has Helm's errors, and none of YAML's", async () => {
    const preview = page.getByRole('region', { name: 'chart preview' });
    await run(cluster, 'helm create fresh');
    await openFile('fresh/templates/service.yaml');
    await expect(preview).toContainText('kind: Service');
    await expect(apply).toHaveCount(0);
    await write(page, 'kind: Service\nname: {{ .Values.no.such }}');
    await expect(preview.getByRole('status')).toContainText('fresh/templates/service.yaml:2');
    await expect(page.locator('[data-editor] .squiggly-error')).toHaveCount(1);
    await write(page, 'kind: {{ upper "fixed" }}{{ if true }}{{ end }}');
    await expect(preview).toContainText('kind: FIXED');
    await expect(marks).toHaveCount(0);
  });

  await test.step('it knows a custom kind from its definition on', async () => {
    const blog = custom('Site', 'blog', { spec: { copies: 2, colour: 'red' } });
    await page.getByRole('tab', { name: 'Terminal 1' }).click();
    await pasteLine(page, [...DEFINE, ...OPERATE, ODD_POD, blog].join('; '));
    await page.getByRole('tab', { name: 'Apps' }).click();
    await passTimeUntil(site, 5);
    await expect(pea).toBeVisible();

    const head = 'apiVersion: example.org/v1\nkind: Site\nmetadata: { name: shop }\nspec:\n';
    await openFile('web.yaml');
    await write(page, `${head}  copies: many\n  colour: red\n`);
    await expect(marks).toHaveCount(1);
    await expectHover(page, 'colour', 'The colour of the pages.');
    await expectSuggestions(page, `${head}  colour: `, ['blue', 'red']);
    await write(page, `${head}  leaves: 1\n`);
    await expect(marks).toHaveCount(1);

    await page.getByRole('slider', { name: 'playhead' }).press('Home');
    await expect(pea).toHaveCount(0);
    await expect(marks).toHaveCount(0);
    await page.getByRole('button', { name: 'Back to now' }).click();
    await write(
      page,
      'apiVersion: admissionregistration.k8s.io/v1\nkind: ValidatingWebhookConfiguration\nmetadata: { name: a }\nwebhooks: 5\n',
    );
    await expectHover(page, 'webhooks', 'list of webhooks');
    await expect(marks).toHaveCount(1);
  });

  await test.step('custom kinds are accessible in the Apps view', async () => {
    await page.setViewportSize({ width: 1920, height: 1080 });
    await site.click();
    await expect(pea).toBeVisible();
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    await expectAccessible(page, 'main');
  });
  expect(await page.pageErrors()).toEqual([]);
});
