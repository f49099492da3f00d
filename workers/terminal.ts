import { dashboard } from '../src/cli/gateway/dashboard.ts';
import { terminal } from '../src/cli/terminal/terminal.ts';
import { serveWorker } from '../src/sim/worker-main.ts';

/** The programs of the laptop. */
serveWorker({ dashboard, terminal });
