import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { packChart } from '../src/cli/helm/chart/archive.ts';
import { textToBytes } from '../src/lib/byte-text.ts';
import { openPaused, pasteLine, run } from './cluster-page.ts';
import { replayInNode } from './replay.ts';
import { passTimeUntil, recordingOf } from './session.ts';

const metadata = (name: string): string => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n`;
const SUBCHART = { 'Chart.yaml': metadata('base'), 'templates/_image.tpl': '{{ define "image" }}nginx:1.27{{ end }}' };
/** It installs only if the helper, the ignore file and the binary archive all arrive. */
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

test('a dropped chart installs, shows its release, has a live preview, and replays', async ({ page }) => {
  const cluster = await openPaused(page, '#controlPlanes=1&workers=1&placement=in-thread');
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const source = page.locator('[data-editor]');
  const preview = page.getByRole('region', { name: 'chart preview' });
  const replaceText = async (text: string): Promise<void> => {
    await source.locator('.view-line').first().click();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText(text);
  };

  await page.getByRole('tab', { name: 'Apps' }).click();
  await dropChart(page);
  await expect(page.getByText('run: helm install store ~/store').first()).toBeVisible();
  await run(cluster, 'helm install store ~/store');
  await expect(button('Helm release store · revision 1')).toBeVisible();

  await pasteLine(page, 'nano store/values.yaml');
  await passTimeUntil(preview, 0.1);
  await expect(preview).toContainText('kind: Deployment');
  const { inputs } = await recordingOf(page);
  await replaceText('replicas: -2');
  await expect(preview).toContainText('replicas: -2');
  await expect(preview).toContainText('not saved');
  expect((await recordingOf(page)).inputs).toEqual(inputs);
  await button('Save and close').click();
  await passTimeUntil(page.locator('[aria-busy="false"] > .xterm:visible'), 0.1);
  await run(cluster, 'helm upgrade store ./store');
  await expect(button('Helm release store · revision 2 · failed')).toHaveAttribute('data-bad');
  await page.getByRole('button', { name: /^Deployment.* store$/ }).click();
  await expect(page.getByRole('definition').filter({ hasText: 'store · revision 2 · failed' })).toBeVisible();

  await run(cluster, 'helm create fresh');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await page.getByLabel('file', { exact: true }).selectOption('fresh/templates/service.yaml');
  await expect(preview).toContainText('kind: Service');
  await expect(button('Apply')).toHaveCount(0);
  await replaceText('kind: Service\nname: {{ .Values.no.such }}');
  await expect(preview.getByRole('status')).toContainText('fresh/templates/service.yaml:2');
  await expect(source.locator('.squiggly-error')).toHaveCount(1);
  await replaceText('kind: {{ upper "fixed" }}{{ if true }}{{ end }}');
  await expect(preview).toContainText('kind: FIXED');
  await expect(page.locator('.squiggly-error, .squiggly-warning')).toHaveCount(0);

  expect(replayInNode(await recordingOf(page), 'in-thread')).toMatchObject({ same: true });
});
