// `npm run compare-api`: sends generated requests to a real kube-apiserver and to ours. See verification/comparison/README.md.
import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { createRandom } from '../sim/random.ts';
import { GENERATORS } from '../verification/comparison/generators.testing.ts';
import { startSimulatedServer } from '../verification/comparison/simulated-server.testing.ts';
import { agrees, type RecordedStep, type Step, type Verdict } from '../verification/comparison/steps.testing.ts';
import { startRealServer } from './real-apiserver.ts';

/** The real server's authorizers and admission plugins read from informers, which lag behind a write. */
const INFORMER_DELAY_MS = 400;

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '1000' },
    record: { type: 'boolean' },
  },
});
const [name = '', bin] = positionals;
const generate = GENERATORS[name];
if (generate === undefined || bin === undefined) {
  const names = Object.keys(GENERATORS).join('|');
  console.error(`usage: npm run compare-api -- ${names} BIN_DIR [--seed N] [--count N] [--record]`);
  process.exit(2);
}

const random = createRandom(Number(flags.seed), name);
const steps: Step[] = [];
for (let id = 1; steps.filter(({ setup }) => !setup).length < Number(flags.count); id++)
  steps.push(...generate(random, `s${id}`));

function kindOfDifference(real: Verdict, ours: Verdict): 'tooGenerous' | 'tooStrict' | 'otherResponse' {
  const isAllowed = ({ code, values }: Verdict): boolean => code < 300 && values?.[0] !== false;
  if (isAllowed(real) === isAllowed(ours)) return 'otherResponse';
  return isAllowed(ours) ? 'tooGenerous' : 'tooStrict';
}

const sendToReal = await startRealServer(bin, steps);
const sendToOurs = await startSimulatedServer();
const summary = { compared: 0, refusedByReal: 0, agreed: 0, tooGenerous: 0, tooStrict: 0, otherResponse: 0 };
const sample: RecordedStep[] = [];
let lastWrite = 0;
for (const [index, step] of steps.entries()) {
  if (!step.setup && steps[index - 1]?.setup) await sleep(INFORMER_DELAY_MS);
  const ours = await sendToOurs(step);
  let real = await sendToReal(step);
  if (step.setup) {
    if (real.code >= 300 || ours.code >= 300) throw new Error(`setup failed: ${JSON.stringify({ step, real, ours })}`);
    sample.push(step);
    lastWrite = Date.now();
    continue;
  }
  while (!agrees(real, ours) && Date.now() - lastWrite < 5 * INFORMER_DELAY_MS) {
    await sleep(INFORMER_DELAY_MS);
    real = await sendToReal(step);
  }
  sample.push({ ...step, verdict: real });
  const outcome = agrees(real, ours) ? 'agreed' : kindOfDifference(real, ours);
  summary.compared++;
  summary[outcome]++;
  if (real.code >= 300) summary.refusedByReal++;
  if (outcome !== 'agreed') console.log(JSON.stringify({ outcome, step, real, ours }));
}
if (flags.record) {
  const lines = sample.map((step) => `${JSON.stringify(step)}\n`);
  writeFileSync(`src/verification/comparison/samples/${name}.jsonl`, lines.join(''));
}
console.log(JSON.stringify(summary));
process.exit(summary.agreed === summary.compared ? 0 : 1);
