import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { bareObject, deploymentWith, serviceWith, yamlStream } from '../../drill/application/manifests.testing.ts';
import { drillInThisThread } from '../../drill/in-thread.ts';
import { CANARY, hasCanary } from '../../drill/secrets/canary.testing.ts';
import { drillFiles } from './drill.ts';

const MANIFESTS = yamlStream(
  serviceWith('shop', 80),
  bareObject('v1', 'Secret', 'keys', { stringData: { word: CANARY } }),
  deploymentWith('shop', {
    image: 'nginx',
    env: [{ name: 'A', value: CANARY }],
    envFrom: [{ secretRef: { name: 'keys' } }],
  }),
);
const DRILL_FILE =
  'format: kubarium-drill/1\nmachines: { workers: 2, zones: 1 }\nskip: [drain, rollout, bad-rollout, machine, zone, control-plane, rush]\n';

it("keeps a Secret out of every output, and in the user's files", { timeout: 240_000 }, async () => {
  const [cwd = '', out = ''] = ['in', 'out'].map((name) => mkdtempSync(join(tmpdir(), `drill-${name}-`)));
  onTestFinished(() => [cwd, out].forEach((folder) => rmSync(folder, { recursive: true })));
  mkdirSync(join(cwd, 'k8s'));
  writeFileSync(join(cwd, 'k8s/shop.yaml'), MANIFESTS);
  writeFileSync(join(cwd, 'k8s/drill.yaml'), DRILL_FILE);
  let output = '';
  const stdout = vi.spyOn(process.stdout, 'write').mockImplementation((chunk, done: unknown) => {
    output += Buffer.from(chunk).toString();
    (done as () => void)();
    return true;
  });
  onTestFinished(() => stdout.mockRestore());
  const reports = ['junit', 'sarif', 'report'].flatMap((flag) => [`--${flag}`, join(out, flag)]);

  expect(
    await drillFiles([join(cwd, 'k8s'), '--fix', '--verbose', '--save', out, ...reports], (input) =>
      drillInThisThread(input),
    ),
  ).toBe(1);
  expect(readdirSync(out)).toContain('crash.kubarium.json');
  expect(hasCanary([output, ...readdirSync(out).map((name) => readFileSync(join(out, name), 'utf8'))])).toBe(false);

  execFileSync('git', ['-c', 'core.autocrlf=false', 'apply'], { cwd, input: output, stdio: 'pipe' });
  const fixed = readFileSync(join(cwd, 'k8s/shop.yaml'), 'utf8');
  expect(fixed).toMatch(/replicas: [23]/);
  expect(fixed.split(CANARY)).toHaveLength(3);
});
