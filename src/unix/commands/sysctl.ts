import { deviceSource } from '../devices.ts';
import { settingFiles, settingsIn } from '../kernel-settings.ts';
import type { Command, Task } from '../task.ts';
import {
  changeParameter,
  IDENTITY,
  lacksModule,
  mayChangeParameters,
  PARAMETERS,
  virtualFile,
} from '../virtual-files.ts';
import { parseOptions } from './options.ts';
import { sortedStrings } from '../../lib/order.ts';
import { isRealParameter } from './real-parameters.ts';
import { refuse, warnOfMissing } from './refuse.ts';

const MAIN_FILE = '/etc/sysctl.conf';
const NAMES = sortedStrings([...Object.keys({ ...PARAMETERS, ...IDENTITY }), 'net.netfilter.nf_conntrack_count']);

/** Reads parameters of the kernel. Only privileged containers and the machine's own shell may change them. */
export const sysctl: Command = async (task) => {
  const { fs } = task;
  const words = task.argv.slice(1).flatMap((word) => (/^-p./.test(word) ? ['-p', word.slice(2)] : [word]));
  const { flags, operands } = parseOptions(words, 'aenNpwq');
  const isFile = (path: string): boolean => fs.kind(path) === 'file';
  let settings = operands;
  if (words.includes('--system')) {
    const all = [...settingFiles(fs, 'sysctl.d'), MAIN_FILE].filter(isFile);
    if (!flags.has('q')) for (const path of all) await task.print(`* Applying ${path} ...\n`);
    settings = all.flatMap((path) => settingsIn(fs.read(path)));
  } else if (flags.has('p')) {
    const paths = (operands.length === 0 ? [MAIN_FILE] : operands).map((path) => task.path(path));
    const missing = paths.find((path) => !isFile(path));
    if (missing !== undefined) {
      await task.printError(`sysctl: cannot open "${missing}": No such file or directory\n`);
      return 1;
    }
    settings = paths.flatMap((path) => settingsIn(fs.read(path)));
  } else if (flags.has('a')) settings = NAMES.filter((name) => !lacksModule(task, name));
  let code = 0;
  for (const setting of settings.flatMap(withChildren)) code = (await apply(task, setting, flags)) || code;
  return code;
};

/** `sysctl net.bridge` shows a whole folder. */
function withChildren(setting: string): readonly string[] {
  const children = NAMES.filter((name) => name.startsWith(`${setting}.`));
  return children.length === 0 ? [setting] : children;
}

/** In a file, a setting that starts with `-` may fail. */
async function apply(task: Task, setting: string, flags: ReadonlySet<string>): Promise<number> {
  const [key = '', given] = setting.split(/=(.*)/s).map((part) => part.trim());
  const name = key.replace(/^-/, '').replaceAll('/', '.');
  const path = `/proc/sys/${name.replaceAll('.', '/')}`;
  const counter = deviceSource(task, path);
  const value = counter === undefined ? virtualFile(task, path) : await task.wait(counter.read());
  const fail = async (text: string): Promise<number> => {
    await task.printError(`sysctl: ${text}\n`);
    return 1;
  };
  if (value === undefined && (!isRealParameter(name) || lacksModule(task, name))) {
    if (flags.has('e') || key.startsWith('-')) return 0;
    // Machines have the program of procps, and containers that of BusyBox.
    return fail(
      task.context.capabilities === undefined
        ? `cannot stat ${path}: No such file or directory`
        : `error: '${name}' is an unknown key`,
    );
  }
  if (given !== undefined) {
    if (!mayChangeParameters(task)) return fail(`error setting key '${name}': Read-only file system`);
    if (counter !== undefined) return fail(`setting key "${name}": Operation not permitted`);
    if (value === undefined) await warnOfMissing(task, `the parameter ${name}`);
    if (Object.hasOwn(IDENTITY, name)) await warnOfMissing(task, `changing ${name}`);
    if (!changeParameter(task, name, given)) return fail(`setting key "${name}": Invalid argument`);
    if (flags.has('q')) return 0;
  }
  const shown = given === undefined ? value : `${given}\n`;
  if (shown === undefined) return refuse(task, `the parameter ${name}`);
  await task.print(flags.has('N') ? `${name}\n` : flags.has('n') ? shown : `${name} = ${shown}`);
  return 0;
}
