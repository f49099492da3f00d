// The drill's screen, and the smallest drill that fails.
import type { Page } from '@playwright/test';
import { SAMPLE_SHOP } from '../src/ui/drill/sample-shop.ts';

/** The shop has one replica, in line 6, and the drill only crashes a container. */
export const WEAK_SHOP = {
  'shop.yaml': SAMPLE_SHOP.files['shop.yaml']?.replace('replicas: 2', 'replicas: 1') ?? '',
  'drill.yaml': `format: kubarium-drill/1
machines: { workers: 2, zones: 1 }
skip: [drain, rollout, bad-rollout, machine, zone, control-plane, rush]
`,
};

export function drillOf(page: Page) {
  const drill = page.getByRole('dialog', { name: 'Drill', exact: true });
  return {
    drill,
    row: drill.getByRole('table', { name: 'Results for shop' }).locator('tbody tr').first(),
    button: (name: string) => drill.getByRole('button', { name, exact: true }),
    heading: (name: string) => drill.getByRole('heading', { name }),
  };
}
