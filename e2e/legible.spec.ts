import { expect, test } from '@playwright/test';
import { illegibleText } from './legible.ts';

test('the check finds planted faults, and accepts what only looks like one', async ({ page }) => {
  const narrow = 'width: 70px; white-space: nowrap; overflow: hidden';
  const line = '<svg width="200" height="20" style="position: absolute"><path d="M0 10H200" stroke="red"/></svg>';
  await page.setContent(`
    <main style="font: 16px/20px sans-serif">
      <p style="${narrow}">Clipped sideways</p>
      <p style="width: 70px; height: 20px; overflow: hidden">Second line hidden</p>
      <p style="${narrow}; text-overflow: ellipsis">No heartbeat</p>
      <p style="width: 70px; overflow: hidden; display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 1">Lines are clamped</p>
      <p>not…ady</p>
      <p>returns 503 for…</p>
      <p style="width: 50px; overflow-wrap: anywhere">Deployment</p>
      <p><span style="position: absolute">Above</span>Below</p>
      <p><span style="position: absolute; background: white; pointer-events: none">Chip</span>Victim</p>
      <p>${line}Struck through</p>

      <p>shop-…xb9f4 and …t54t2</p>
      <p>Loading the editor…</p>
      <p style="width: 70px; height: 30px; overflow: auto">A list that scrolls a long way</p>
      <p style="width: 1px; height: 1px; overflow: hidden">For screen readers</p>
      <p class="xterm" style="${narrow}">A terminal's long line</p>
      <p>${line}<span style="position: relative; background: white">Label on its line</span></p>
      <p><span role="menu" style="position: absolute; background: white">A menu</span>Behind</p>
    </main>`);
  expect(await illegibleText(page)).toEqual([
    'clipped: "Clipped sideways" in main',
    'clipped: "Second line hidden" in main',
    'ellipsis: "No heartbeat" in main',
    'ellipsis: "Lines are clamped" in main',
    'cut: "not…ady" in main',
    'cut: "returns 503 for…" in main',
    'split: "Deployment" at "Deployment" in main',
    'covered: "Victim" by "Chip" in main',
    'overlaps: "Above" and "Below" in main',
    'crossed: "Struck through" in main',
  ]);
});
