import type { Builtin } from './builtin.ts';
import { Exit } from './control.ts';

const LETTERS = { e: 'errexit', u: 'nounset', x: 'xtrace' } as const;

export const setOptions: Builtin = async (shell, args, streams) => {
  const rest = [...args];
  while (rest[0] !== undefined && /^[-+]\w/.test(rest[0])) {
    const [sign, ...letters] = rest.shift() ?? '';
    for (const letter of letters) {
      if (letter === '\r') {
        await streams.stderr.write(`${shell.name}: set: illegal option ${sign}\r\n`);
        throw new Exit(2);
      }
      // `set -euo pipefail`
      const name = letter === 'o' ? rest.shift() : Object.entries(LETTERS).find(([own]) => own === letter)?.[1];
      if (name === 'errexit' || name === 'nounset' || name === 'xtrace' || name === 'pipefail')
        shell.options[name] = sign === '-';
      else if (sign === '-') await ignored(`set -${letter}${name === undefined ? '' : ` ${name}`}`)(shell, [], streams);
    }
  }
  if (rest[0] === '--') shell.positional = rest.slice(1);
  else if (rest.length > 0) shell.positional = rest;
  return 0;
};

/** Scripts continue after these settings, but the user learns that they have no effect. */
export function ignored(name: string): Builtin {
  return async (shell, _args, streams) => {
    await streams.stderr.write(`${shell.name}: Kubarium does not simulate ${name}. It has no effect.\n`);
    return 0;
  };
}
