// Why? replays the run with changes to the fields that the user wrote.
import { readFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Page } from '@playwright/test';
import { holdProver, openPaused, run, RUNNING_PODS } from './cluster-page.ts';
import { LessonPage } from './lesson-page.ts';
import { autosavesOf, passTime, statusOf } from './session.ts';
import { save } from './single-file.ts';

const MANIFEST = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: notes}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: notes}
spec:
  nodeName: worker-1
  containers:
    - name: web
      image: nginx
      volumeMounts: [{name: data, mountPath: /data}]
  volumes:
    - {name: data, persistentVolumeClaim: {claimName: notes}}`;

const changed = (page: Page) => page.getByRole('region', { name: 'B: With the change' });

test('Why? finds the line, opens it in the editor, and tries the change in a branch', async ({ page, context }) => {
  const cluster = await openPaused(page, '#controlPlanes=1&workers=1&placement=in-thread');
  await run(cluster, `cat > notes.yaml <<'END'\n${MANIFEST}\nEND`);
  await run(cluster, 'kubectl apply -f notes.yaml');
  await passTime(page, 40);
  const before = await statusOf(page);
  const release = await holdProver(context);
  const story = page.getByRole('region', { name: 'story' });
  await story.getByRole('button', { name: 'Why?' }).click();
  const search = page.getByRole('region', { name: 'tested change' });
  await search.getByRole('button', { name: 'Stop' }).press('Enter');
  await expect(search.getByRole('progressbar')).toHaveCount(0);
  await expect(search.getByRole('button', { name: 'Look for a change that works' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(search).toContainText('Replay 1 of at most 40');
  release();

  await expect(search).toContainText(
    /With nodeName removed from Pod notes \(notes\.yaml, line 10\), PersistentVolumeClaim notes binds and the Pod is Ready after \d+ s\./,
  );
  await expect(search.getByRole('deletion')).toHaveText('-   nodeName: worker-1');
  expect((await new AxeBuilder({ page }).include('[aria-label="tested change"]').analyze()).violations).toEqual([]);
  expect(await statusOf(page)).toMatchObject({ now: before.now, hash: before.hash });

  await search.getByRole('button', { name: 'Open in the editor' }).press('Enter');
  await expect(page.locator('.monaco-editor .active-line-number')).toHaveText('10');

  await search.getByRole('button', { name: 'Try it' }).press('Enter');
  await expect(changed(page)).toContainText('- nodeName: worker-1');
  await changed(page).getByRole('button', { name: 'Open this cluster' }).click();
  await expect(page.locator(RUNNING_PODS)).toHaveCount(1);
  await expect(cluster.terminal).toContainText('Kubarium leaves out spec.nodeName of pods/notes in this branch.');
  await expect.poll(() => autosavesOf(page)).toEqual([expect.stringContaining('"recording":{"format":"kubarium/3"')]);
  await page.getByRole('button', { name: 'Share' }).click();
  const file = JSON.parse(readFileSync(await save(page, 'Save as a file'), 'utf8'));
  expect(file).toMatchObject({ format: 'kubarium/3', otherBranches: [{ format: 'kubarium/2' }] });
});

test("an exercise offers the search only as help, and doesn't count its branch as a solution", async ({ page }) => {
  const lesson = new LessonPage(page);
  await page.goto('./#lesson=no-answer&placement=in-thread');
  await lesson.ready();
  await page.locator('[data-card="service"]').getByRole('button').first().click();
  const search = page.getByRole('region', { name: 'tested change' });
  const why = page.getByRole('tabpanel', { name: 'why' });
  await expect(why).toContainText('The explanation is hidden in this exercise.');
  await expect(search).toHaveCount(0);
  await why.getByRole('button', { name: 'Show the diagnosis' }).click();
  await expect(search).toContainText('set back to shop in Service shop');
  await search.getByRole('button', { name: 'Try it' }).click();
  await changed(page).getByRole('button', { name: 'Open this cluster' }).click();
  await expect(lesson.panel).toContainText('The lesson cannot follow this branch.');
  await page.reload();
  await lesson.ready();
  await expect(page.locator('[data-focus=branches]')).toHaveText('Branch A');
});
