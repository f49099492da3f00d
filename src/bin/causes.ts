// `npm run causes [-- --seeds 200] [--seed 1] [--proofs 0] [--pod-faults]`: tests the explanations of runs with a hidden cause. It prints each run on stderr
// and a JSON summary on stdout. It exits with code 1 if an explanation blames a harmless action.
import { hideCause } from '../verification/causes/hidden-cause.ts';
import { readFlags } from './script-flags.ts';

const flags = readFlags(process.argv.slice(2), ['seed', 'seeds', 'proofs'], ['pod-faults']);
const [first, runs] = [flags.int('seed', 1), flags.int('seeds', 200)];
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
console.log(JSON.stringify({ runs, unnamed, falselyBlamed, unproved }));
process.exitCode = falselyBlamed.length === 0 ? 0 : 1;
