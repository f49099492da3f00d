import { LimitError } from '../../lib/limits.ts';
import { SECOND } from '../../sim/env.ts';
import type { Command, CommandTable } from '../../unix/task.ts';
import type { ImageFamily } from '../../oci/image.ts';

/** The computation cannot pause. */
const MAX_DIGITS = 20_000;
const LAYERS = [49_300_000, 25_600_000, 67_800_000, 235_900_000, 3_600, 15_800_000, 130];

export const perl: ImageFamily = {
  repository: 'docker.io/library/perl',
  program: 'perl',
  config: { cmd: ['perl', '-de0'], workingDir: '/usr/src/app' },
  tags: {
    versions:
      '5.18.4 5.20.0..3 5.22.0..4 5.24.0..4 5.26.0..3 5.28.0..3 5.30.0..3 5.32.0..1 5.34.0..3 5.36.0..3 5.38.0..5 5.40.0..3 5.42.0',
    names: { stable: '5.42' },
    newer: '5.40.* 5.42.* 5.44.*',
    variants: [
      { layers: LAYERS },
      { suffix: 'slim', layers: [29_800_000, 130, 18_200_000], since: '5.22.0' },
      { suffix: 'bookworm', layers: LAYERS, since: '5.36.0' },
    ],
  },
};

/** The first digits of π with correct rounding, as Math::BigFloat prints them. Uses Machin's formula. */
export function digitsOfPi(count: number): string {
  const GUARD = 10;
  const tenTo = (zeros: number): bigint => BigInt(`1${'0'.repeat(zeros)}`);
  const unit = tenTo(count + GUARD);
  const arcCotangent = (x: bigint): bigint => {
    let power = unit / x;
    let sum = power;
    for (let n = 3n, sign = -1n; power !== 0n; n += 2n, sign = -sign) {
      power /= x * x;
      sum += (sign * power) / n;
    }
    return sum;
  };
  const pi = 4n * (4n * arcCotangent(5n) - arcCotangent(239n));
  const cut = tenTo(GUARD + 1);
  const text = String((pi + cut / 2n) / cut);
  return count === 1 ? text : `${text.slice(0, 1)}.${text.slice(1)}`;
}

/** Runs the documentation's Job, and scripts that only print a text. There is no interpreter for others. */
const run: Command = async (task) => {
  const args = task.argv.slice(1);
  if (args[0] === '-v') {
    const [, major = '', minor = ''] = (task.context.version ?? '').split('.');
    await task.print(
      `\nThis is perl 5, version ${major}, subversion ${minor} (v${task.context.version ?? ''}) built for x86_64-linux-gnu\n`,
    );
    return 0;
  }
  const at = args.findIndex((word) => /^-\w*[eE]$/.test(word));
  const script = at < 0 ? '' : (args[at + 1] ?? '').trim().replace(/;$/, '');
  const end = /l/.test(args[at] ?? '') ? '\n' : '';
  const pi = /^print bpi\((\d+)\)$/.exec(script);
  if (pi !== null && args.some((word) => /^-Mbignum=.*\bbpi\b/.test(word))) {
    const count = Math.max(1, Number(pi[1]));
    if (count > MAX_DIGITS) throw new LimitError(`${MAX_DIGITS} digits of π`);
    // The time grows with the square of the number of digits.
    await task.sleep(Math.floor((count * count * SECOND) / 1_000_000));
    await task.print(digitsOfPi(count) + end);
    return 0;
  }
  const text = /^print\s*(?:\(\s*)?(?:"([^"$@]*)"|'([^']*)')\s*\)?$/.exec(script);
  if (text !== null) {
    await task.print((text[1]?.replaceAll('\\n', '\n') ?? text[2] ?? '') + end);
    return 0;
  }
  await task.printError('perl: this simulated image runs only `print` with a string and `print bpi(N)`\n');
  return 2;
};

export const PERL_COMMANDS: CommandTable = { perl: run };
