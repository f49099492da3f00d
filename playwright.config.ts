import { defineConfig } from '@playwright/test';
import { selectedTiers, titlePattern } from './scripts/test/tiers.ts';
import { BROWSER_WORKERS } from './scripts/test/workers.ts';

/** `E2E_PORT` lets several checkouts run their browser tests at the same time. */
const port = Number(process.env['E2E_PORT'] ?? 4398);

/** The built page in Chromium. `PAGE` names another address where it is served already. */
export default defineConfig({
  testDir: 'e2e',
  testMatch: '*.spec.ts',
  grep: titlePattern('browser', selectedTiers()),
  forbidOnly: process.env['TEST_TIERS'] !== undefined,
  reporter: [['list'], ['./scripts/test/browser-summary.ts']],
  reportSlowTests: null,
  // Slow machines need minutes for a whole run.
  timeout: 600_000,
  expect: { timeout: 120_000, toPass: { timeout: 120_000 } },
  fullyParallel: false,
  workers: BROWSER_WORKERS,
  projects: [{ name: 'page' }],
  use: {
    baseURL: process.env['PAGE'] ?? `http://127.0.0.1:${port}`,
    viewport: { width: 1280, height: 720 },
    actionTimeout: 120_000,
    screenshot: 'only-on-failure',
    // Every test pays for the recording, so it has the actions and the console only. `--trace on` adds the DOM and the network.
    trace: { mode: 'retain-on-failure', screenshots: false, snapshots: false },
    // Else every page would load the whole build again to keep it.
    serviceWorkers: 'block',
    launchOptions: {
      executablePath: process.env['CHROMIUM'] ?? '/usr/bin/chromium',
      // Chromium does not start as root with its sandbox.
      chromiumSandbox: process.getuid?.() !== 0,
      args: [
        '--disable-gpu',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        // Every core is busy, so parallel garbage collection only adds overhead. A test's page lives too briefly to repay the top
        // optimizing compiler, early use of the middle one, or the collections of a heap that starts small.
        '--js-flags=--single-threaded-gc --no-flush-bytecode --max-opt=2 --invocation-count-for-maglev=2000 --min-semi-space-size=32 --initial-old-space-size=400',
      ],
    },
  },
  ...(process.env['PAGE'] === undefined
    ? {
        webServer: {
          command: 'node scripts/start.mjs',
          env: { PORT: String(port) },
          url: `http://127.0.0.1:${port}`,
          timeout: 180_000,
          reuseExistingServer: false,
        },
      }
    : {}),
});
