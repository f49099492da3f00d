import { argvOf } from '../../lib/flags.ts';
import type { Program } from '../../sim/env.ts';
import { fieldsOf, flagsOf, isSimulated, parseTable, type Settings } from './settings.ts';

/**
 * A component that ends with upstream's message if a setting is wrong, and warns of each setting that has no effect. The program gets every
 * flag as `--name=value`. The code that reviews settings loads only if one is not plainly simulated. `parse` reads the configuration file.
 * Without it, such a file always needs the review.
 */
export function checked(settings: Settings, program: Program, parse?: (text: string) => unknown): Program {
  const flagTable = parseTable(settings.flags);
  const fieldTable = parseTable(settings.fields ?? '');
  return (env) => {
    const { version } = env.args;
    if (typeof version === 'string') env.trace({ type: 'version', program: settings.component, version });
    if (env.args['argv'] === undefined) return program(env);
    const { flags, strays } = flagsOf(argvOf(env.args), flagTable);
    const argv = flags.map(({ name, value }) => `--${name}=${value}`);
    const start = (): void => program({ ...env, args: { ...env.args, argv } });
    const path = settings.fields === undefined ? undefined : flags.findLast(({ name }) => name === 'config')?.value;
    const text = path === undefined ? undefined : env.disk.read(path);
    const givenWith = (read: (text: string) => unknown) => [...flags, ...fieldsOf(configIn(text, read), fieldTable)];
    const given = parse === undefined ? (text === undefined ? flags : undefined) : givenWith(parse);
    if (strays.length === 0 && given?.every((setting) => isSimulated(env, setting)) === true) return start();
    env.spawn(async () => {
      const { review, readYaml } = await env.load(() => import('./review.ts'));
      if (review(env, settings, givenWith(readYaml), strays)) start();
      else env.exit(1);
    });
  };
}

/** The component itself reports a file that is missing or broken. */
function configIn(text: string | undefined, read: (text: string) => unknown): unknown {
  try {
    return text === undefined ? undefined : read(text);
  } catch {
    return undefined;
  }
}
