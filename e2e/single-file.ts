// Helpers for the tests of the single file and its SCORM package.
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { test, type Page } from '@playwright/test';
import { press } from './exam-page.ts';

export const fileUrl = (path = 'dist/kubarium.html'): string => pathToFileURL(resolve(path)).href;

/** Its text would run as a script if the file didn't escape it. */
export const LESSON = `---
format: kubarium-lesson/2
title: A note
machines: controlPlanes=1 workers=1
---
Create the ConfigMap note. \`</script><script>alert('é')</script>\`

\`\`\`do
kubectl create configmap note
\`\`\`

\`\`\`until
- The ConfigMap exists.
  acted configmap/note
\`\`\`
`;

export async function save(page: Page, button: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  const path = test.info().outputPath(file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

/** Collects errors, violations of the policy, and every request that leaves the file. */
export function watchProblems(page: Page): string[] {
  const problems: string[] = [];
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  page.on('request', (request) => {
    if (!request.isNavigationRequest() && !/^(blob|data):/.test(request.url())) problems.push(request.url());
  });
  return problems;
}

/** With PICTURES=folder, saves a screenshot. */
export async function look(page: Page, name: string): Promise<void> {
  if (process.env['PICTURES']) await page.screenshot({ path: `${process.env['PICTURES']}/${name}.png` });
}
