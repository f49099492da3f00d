// Unpacks and renders the chart of `helm create` with 20 copies of it as subcharts. The baseline is real Helm's whole process.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LATEST_VERSION, RELEASES } from '../../src/api/releases.ts';
import { packChart, unpackChart } from '../../src/cli/helm/chart/archive.ts';
import { loadChart } from '../../src/cli/helm/chart/load.ts';
import { manifestText, renderChart } from '../../src/cli/helm/chart/render.ts';
import { scaffold } from '../../src/cli/helm/scaffold.ts';
import { textToBytes } from '../../src/lib/byte-text.ts';

const SUBCHARTS = 20;

const files = new Map(scaffold('shop'));
for (let index = 0; index < SUBCHARTS; index++)
  for (const [path, text] of scaffold(`part${index}`)) files.set(`charts/part${index}/${path}`, text);
const archive = packChart('shop', files);

function timed(render) {
  const started = performance.now();
  return { output: render(), time: performance.now() - started };
}

const folder = mkdtempSync(join(tmpdir(), 'kubarium-bench-'));
try {
  writeFileSync(join(folder, 'shop.tgz'), textToBytes(archive));
  const options = { cwd: folder, env: { HOME: folder }, encoding: 'utf8' };
  const real = timed(() => execFileSync(process.argv[2], ['template', 'demo', 'shop.tgz'], options));
  const ours = timed(() => {
    const release = { name: 'demo', namespace: 'default', revision: 1, isUpgrade: false };
    const chart = loadChart(unpackChart(archive));
    const client = RELEASES[LATEST_VERSION];
    const { manifests, hooks } = renderChart(chart, { client, release, values: new Map(), seed: '1', now: 0 });
    return `${manifestText(manifests).trim()}\n${manifestText(hooks)}`;
  });
  if (ours.output !== real.output) throw new Error('real Helm renders the chart differently');
  const name = `helm: render a chart with ${SUBCHARTS} subcharts`;
  console.log(JSON.stringify({ name, value: ours.time, unit: 'ms', baseline: real.time, goal: '< 3× real Helm' }));
} finally {
  rmSync(folder, { recursive: true });
}
