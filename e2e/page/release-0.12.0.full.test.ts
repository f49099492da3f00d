// The page finds what 0.12.0 left in IndexedDB.
import type { Page } from '@playwright/test';
import { filesOf, parseStoredRecord, releasedPicture } from '../../src/verification/recordings/fixtures.testing.ts';
import { BARE, run } from '../cluster-page.ts';
import { openTeacherTool } from '../course-page.ts';
import { recordingOf } from '../session.ts';
import { downloadedText } from './actions.ts';
import { expect, test } from './harness/index.ts';

const { textOf } = filesOf('0.12.0');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('an autosave of 0.12.0 comes back whole without its picture', async ({ page }) => {
  const autosave = JSON.parse(textOf('picture-autosave.json'));
  await page.goto(`./${BARE}`);
  await page.evaluate(
    async ({ id, records }) => {
      const opening = indexedDB.open('kubarium', 1);
      opening.onupgradeneeded = () =>
        opening.result.createObjectStore('runs', { keyPath: 'id' }).createIndex('savedAt', 'savedAt');
      await new Promise((resolve) => (opening.onsuccess = resolve));
      const transaction = opening.result.transaction('runs', 'readwrite');
      for (const record of records) transaction.objectStore('runs').put(record);
      await new Promise((resolve) => (transaction.oncomplete = resolve));
      sessionStorage.setItem('kubarium.run', id);
    },
    { id: autosave.id, records: [autosave, releasedPicture()] },
  );
  await page.reload();

  // With a picture of its own build, the page would continue without asking.
  await button(page, 'Continue').click();
  await expect(page.getByText('Your run is back where you left off. It is still paused.').first()).toBeAttached();
  const { inputs, until, story } = autosave.recording;
  expect(await recordingOf(page)).toMatchObject({ inputs, until });
  const terminal = page.locator('.xterm-rows:visible');
  await expect(terminal).toContainText(story.commands.at(-1).line);
  await expect(terminal).toContainText(/web\s+1\/1/);
  await run({ page, terminal, target: (id) => page.locator(`[data-target="${id}"]`) }, 'cat note.txt | tr G g');
  await expect(terminal).toContainText('grüße');
});

test('Grade homework keeps the files, results and gradebook choices of 0.12.0', async ({ page }) => {
  await page.goto(`./${BARE}`);
  await page.evaluate(
    async (stores) => {
      const opening = indexedDB.open('kubarium-grading', 1);
      opening.onupgradeneeded = () => {
        for (const [name, records] of Object.entries(stores)) {
          const store = opening.result.createObjectStore(name, { autoIncrement: name === 'files' });
          for (const [key, value] of records) store.put(value, key);
        }
      };
      await new Promise((resolve) => (opening.onsuccess = resolve));
    },
    parseStoredRecord<Record<string, [IDBValidKey, unknown][]>>(textOf('grading-database.json')),
  );
  await openTeacherTool(page, 'Grade homework');

  await expect(page.getByRole('row').filter({ hasText: 'Student B' })).toContainText(/10 of 10\s*solved with hints/);
  await expect(page.getByRole('combobox', { name: 'Column' })).toHaveValue('Midterm (9)');
  await expect(page.getByLabel('Replace existing grades')).toBeChecked();
  // Git changes the line ends of the fixtures.
  const linesOf = (csv: string): string[] => csv.trim().split(/\r?\n/);
  const filled = await downloadedText(page, button(page, 'Download for Canvas'));
  expect(linesOf(filled)).toEqual(linesOf(textOf('canvas-graded.csv')));
});
