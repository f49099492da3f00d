// `npm run causes [-- --seeds 200] [--seed 1] [--proofs 0] [--pod-faults] [--sequences]`: tests the explanations of runs with a hidden cause,
// or with a sequence of faults. It prints each run on stderr and a JSON summary on stdout. It exits with code 1 if an explanation blames a
// harmless action.
import { hideCause } from '../verification/causes/hidden-cause.ts';
import { runSequence } from '../verification/causes/sequences.ts';
import { readFlags } from './script-flags.ts';

const flags = readFlags(process.argv.slice(2), ['seed', 'seeds', 'proofs'], ['pod-faults', 'sequences']);
const [first, runs] = [flags.int('seed', 1), flags.int('seeds', 200)];
const summary = flags.bool('sequences', false) ? await testSequences() : await testHiddenCauses();
console.log(JSON.stringify({ runs, ...summary }));
process.exitCode = summary.falselyBlamed.length === 0 ? 0 : 1;

async function testHiddenCauses() {
  const [unnamed, falselyBlamed, unproved]: [number[], number[], number[]] = [[], [], []];
  for (let seed = first; seed < first + runs; seed++) {
    const { kind, headline, why, isNamed, blamed, prove } = await hideCause(seed, flags.bool('pod-faults', false));
    if (!isNamed) unnamed.push(seed);
    if (blamed.length > 0) falselyBlamed.push(seed);
    if (flags.int('proofs', 1) === 0 || !(await prove())) unproved.push(seed);
    console.error(
      [
        `seed ${seed} (${kind}): ${isNamed ? 'named' : 'NOT NAMED'}`,
        headline,
        why,
        ...blamed.map((line) => `BLAMED: ${line}`),
      ].join('\n  '),
    );
  }
  return { unnamed, falselyBlamed, unproved };
}

async function testSequences() {
  const [unnamed, falselyBlamed]: [number[], number[]] = [[], []];
  let [harmed, traced] = [0, 0];
  for (let seed = first; seed < first + runs; seed++) {
    const trial = await runSequence(seed);
    if (trial.unnamed.length > 0) unnamed.push(seed);
    if (trial.falseClaims.length > 0) falselyBlamed.push(seed);
    harmed += trial.harmed;
    traced += trial.traced;
    console.error(
      [
        `seed ${seed} (${trial.kind}): ${trial.script.join('; ')}`,
        `${trial.traced} of ${trial.harmed} failed or slow requests are traced to a fault`,
        ...trial.unnamed.map((command) => `NOT NAMED: ${command}`),
        ...trial.falseClaims.map((claim) => `BLAMED: ${claim}`),
      ].join('\n  '),
    );
  }
  return { unnamed, falselyBlamed, harmed, traced };
}
