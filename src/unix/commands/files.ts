import { formatListedTime, formatMicroTime, SECOND } from '../../lib/time.ts';
import type { Micros } from '../../sim/env.ts';
import { FileError, NO_SUCH_FILE } from '../file-system.ts';
import { CGROUP_MOUNT } from '../control-group.ts';
import { isEndless, readForever } from '../devices.ts';
import { NULL_SINK, readAll } from '../pipe.ts';
import { lateCommand } from '../late-command.ts';
import { readAnyFile } from '../virtual-files.ts';
import { removeEntry } from '../built-in-programs.ts';
import type { Command, CommandTable, Task } from '../task.ts';
import { hasGnuTools } from '../userland.ts';
import { cp, install, ln, mv } from './copy.ts';
import { chunksOf } from './input.ts';
import { cannot, eachOperand } from './operands.ts';
import { groupName, modeText, userName } from './owner.ts';
import { parseOptions } from './options.ts';
import { withCheckedOptions } from './usage/checked.ts';

/** Returns the text of the operand files or of standard input. */
export async function readOperands(
  task: Task,
  operands: readonly string[],
  action: (text: string, name: string) => Promise<void>,
): Promise<number> {
  return eachOperand(
    task,
    operands.length === 0 ? ['-'] : operands,
    async (operand) => {
      if (isEndless(task.path(operand))) return readForever(task);
      const text = operand === '-' ? await task.wait(readAll(task.stdin)) : readFile(task, operand);
      await task.pace(text.length / 32);
      await action(text, operand);
    },
    "can't open",
  );
}

/** Runs an action for each operand file or for standard input, which is `-`. */
export const eachInput = (
  task: Task,
  operands: readonly string[],
  action: (name: string) => Promise<void>,
): Promise<number> => eachOperand(task, operands.length === 0 ? ['-'] : operands, action, "can't open");

export function readFile(task: Task, operand: string): string {
  return readAnyFile(task, task.path(operand));
}

const markingCat = lateCommand(async () => (await import('./marking-cat.ts')).markingCat);

export const cat: Command = async (task) => {
  const { flags, operands } = parseOptions(task.argv.slice(1), 'AETentv');
  if (task.name === 'cat' && flags.size > 0) return markingCat(task);
  return eachInput(task, operands, async (operand) => {
    if (isEndless(task.path(operand)) && task.stdout === NULL_SINK) {
      task.compute();
      return task.forever();
    }
    for await (const part of chunksOf(task, operand)) await task.print(part);
  });
};

/** When a file was last written. The machine's last start stands for earlier times. */
function timeOfFile(task: Task, path: string): Micros {
  const started = task.env.now() - task.env.uptime();
  return task.fs.linkTarget(path) === undefined ? (task.fs.status(path).modified ?? started) : started;
}

const dateOf = (task: Task, path: string): string => formatListedTime(timeOfFile(task, path), task.env.now());

/** Major and minor number of the first disk after the machine's own. */
const DEVICE_NUMBERS = '   8,  16';

/** Kibibytes on the disk. Short links and empty files need none. */
function blocksOf(task: Task, path: string): number {
  return task.fs.linkTarget(path) === undefined ? Math.ceil(task.fs.status(path).size / 4096) * 4 : 0;
}

function directoriesIn(task: Task, path: string): number {
  const inner = task.fs.list(path).map((name) => task.path(`${path}/${name}`));
  return inner.filter((each) => task.fs.linkTarget(each) === undefined && task.fs.kind(each) === 'directory').length;
}

/** `4.9K`, as busybox prints it. */
function humanSize(size: number): string {
  let [rest, unit] = [size, 0];
  for (; rest >= 1024; unit++) rest /= 1024;
  return unit === 0 ? String(size) : `${rest.toFixed(1)}${' KMGT'.charAt(unit)}`;
}

const ls: Command = async (task) => {
  const { flags, operands } = parseOptions(task.argv.slice(1), 'la1AhRtrFdn');
  // `ls -l LINK` shows the link, and `ls -l LINK/` its directory.
  const isLink = (name: string): boolean =>
    flags.has('l') && !name.endsWith('/') && task.fs.linkTarget(task.path(name)) !== undefined;
  const isListed = (name: string): boolean =>
    !flags.has('d') && !isLink(name) && task.fs.kind(task.path(name)) === 'directory';
  // Files come before directories.
  const names = operands.length === 0 ? ['.'] : operands.toSorted((a, b) => Number(isListed(a)) - Number(isListed(b)));
  let isFirst = true;
  const list = async (operand: string, titled: boolean): Promise<void> => {
    const path = task.path(operand);
    const ownerOf = (uid: number, gid: number): string => {
      const names = flags.has('n') ? [String(uid), String(gid)] : [userName(task, uid), groupName(task, gid)];
      return names.map((name) => name.padEnd(8)).join(' ');
    };
    const sizeText = (size: number): string => (flags.has('h') ? humanSize(size) : String(size));
    const entry = (name: string, full: string): string => {
      if (!flags.has('l')) return `${name}\n`;
      const link = task.fs.linkTarget(full);
      if (link !== undefined)
        return `lrwxrwxrwx    1 ${ownerOf(0, 0)} ${String(link.length).padStart(9)} ${dateOf(task, full)} ${name} -> ${link}\n`;
      const status = task.fs.status(full);
      const directory = status.kind === 'directory';
      const links = directory ? 2 + directoriesIn(task, full) : 1;
      const size = status.device === undefined ? sizeText(status.size).padStart(9) : DEVICE_NUMBERS;
      return `${modeText(status)} ${String(links).padStart(4)} ${ownerOf(status.uid, status.gid)} ${size} ${dateOf(task, full)} ${name}\n`;
    };
    if (task.fs.kind(path) === undefined && task.fs.linkTarget(path) === undefined) throw new FileError(NO_SUCH_FILE);
    const gap = isFirst ? '' : '\n';
    isFirst = false;
    if (flags.has('d') || isLink(operand) || task.fs.kind(path) === 'file') return task.print(entry(operand, path));
    const sorted = task.fs.list(path);
    const timeOf = (name: string): number => timeOfFile(task, task.path(`${path}/${name}`));
    const listed = flags.has('t') ? sorted.toSorted((a, b) => timeOf(b) - timeOf(a)) : sorted;
    const shown = flags.has('a')
      ? ['.', '..', ...listed]
      : listed.filter((name) => flags.has('A') || !name.startsWith('.'));
    if (flags.has('r')) shown.reverse();
    if (titled) await task.print(`${gap}${operand}:\n`);
    const total = shown.reduce((sum, name) => sum + blocksOf(task, task.path(`${path}/${name}`)), 0);
    if (flags.has('l')) await task.print(`total ${total}${flags.has('h') ? 'K' : ''}\n`);
    for (const name of shown) await task.print(entry(name, task.path(`${path}/${name}`)));
    if (!flags.has('R')) return;
    for (const name of shown) {
      if (name === '.' || name === '..') continue;
      const inner = task.path(`${path}/${name}`);
      if (task.fs.linkTarget(inner) !== undefined || task.fs.kind(inner) !== 'directory') continue;
      await list(`${operand.replace(/\/$/, '')}/${name}`, true);
    }
  };
  return eachOperand(task, names, (operand) => list(operand, names.length > 1 || flags.has('R')));
};

/** `mktemp -d /tmp/work.XXXXXX` */
const mktemp: Command = async (task) => {
  const words = task.argv.slice(1).filter((word) => !word.startsWith('-'));
  const path = (words[0] ?? '/tmp/tmp.XXXXXXXXXX').replace(/X+$/, (end) =>
    task.env.choices.stream('mktemp').hex(end.length),
  );
  const target = task.path(path);
  if (task.argv.some((word) => /^-\w*d/.test(word))) task.fs.makeDirectory(target);
  else task.fs.write(target, '');
  await task.print(`${path}\n`);
  return 0;
};

const mkdir: Command = async (task) => {
  const { flags, values, operands } = parseOptions(task.argv.slice(1), 'p', 'm');
  const mode = parseInt(values.get('m') ?? '', 8);
  return eachOperand(
    task,
    operands,
    (operand) => {
      const path = task.path(operand);
      if (task.fs.kind(path) !== undefined) {
        if (flags.has('p')) return;
        throw new FileError('File exists');
      }
      const parent = path.slice(0, path.lastIndexOf('/')) || '/';
      if (!flags.has('p') && task.fs.kind(parent) === undefined) throw new FileError('No such file or directory');
      for (let end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1))
        if (task.fs.kind(path.slice(0, end)) === undefined) task.fs.makeDirectory(path.slice(0, end));
      task.fs.makeDirectory(path);
      if (mode >= 0) task.fs.change(path, { mode });
    },
    `${cannot(task)} create directory`,
  );
};

const rm: Command = async (task) => {
  const { flags, operands } = parseOptions(task.argv.slice(1), 'rRfiv');
  return eachOperand(
    task,
    operands,
    (operand) => {
      const path = task.path(operand);
      const isDirectory = task.fs.kind(path) === 'directory' && task.fs.linkTarget(path) === undefined;
      if (isDirectory && !flags.has('r') && !flags.has('R'))
        throw new FileError(hasGnuTools(task) ? 'Is a directory' : 'is a directory');
      if (!removeEntry(task, path) && !flags.has('f')) throw new FileError('No such file or directory');
    },
    `${cannot(task)} remove`,
  );
};

const rmdir: Command = async (task) =>
  eachOperand(
    task,
    parseOptions(task.argv.slice(1), 'pv').operands,
    (operand) => {
      const path = task.path(operand);
      if (task.fs.list(path).length > 0) throw new FileError('Directory not empty');
      task.fs.remove(path);
    },
    '',
  );

const touch: Command = async (task) =>
  eachOperand(
    task,
    parseOptions(task.argv.slice(1), 'cam', 'dtr').operands,
    (operand) => task.fs.append(task.path(operand), ''),
    hasGnuTools(task) ? 'cannot touch' : '',
  );

/** The name that `stat -f` prints. */
function fileSystemType(task: Task, path: string): string {
  if (`${path}/`.startsWith(`${CGROUP_MOUNT}/`)) return 'cgroup2fs';
  const type = task.fs.typeOf(path);
  if (type === 'tmpfs') return type;
  return type === 'ext4' || task.context.group === undefined ? 'ext2/ext3' : 'overlayfs';
}

const stat: Command = async (task) => {
  const { flags, values, operands } = parseOptions(task.argv.slice(1), 'Lft', 'c');
  const format = values.get('c');
  return eachOperand(
    task,
    operands,
    async (operand) => {
      const status = task.fs.status(task.path(operand));
      const { kind, mode, uid, gid, size } = status;
      const type = status.device === 'block' ? 'block special file' : kind === 'file' ? 'regular file' : 'directory';
      const at = timeOfFile(task, task.path(operand));
      const time = `${formatMicroTime(at).replace('T', ' ').replace('Z', '000')} +0000`;
      const facts: Readonly<Record<string, string>> = {
        '%': '%',
        a: mode.toString(8),
        A: modeText(status),
        F: type,
        g: String(gid),
        G: groupName(task, gid),
        n: operand,
        s: String(size),
        ...(flags.has('f') ? { T: fileSystemType(task, task.path(operand)) } : {}),
        u: String(uid),
        U: userName(task, uid),
        y: time,
        Y: String(Math.floor(at / SECOND)),
      };
      await task.print(
        format === undefined
          ? `  File: ${operand}\n  Size: ${size}\t${type}\nAccess: (${mode.toString(8).padStart(4, '0')}/${modeText(status)})  Uid: (${uid}/${userName(task, uid)})   Gid: (${gid}/${groupName(task, gid)})\nAccess: ${time}\nModify: ${time}\nChange: ${time}\n`
          : `${format.replace(/%(.)/g, (all, letter: string) => facts[letter] ?? all)}\n`,
      );
    },
    "can't stat",
  );
};

const readlink: Command = async (task) => {
  const { flags, operands } = parseOptions(task.argv.slice(1), 'fne');
  let code = 0;
  for (const operand of operands) {
    const target = task.fs.linkTarget(task.path(operand));
    if (flags.has('f')) await task.print(`${task.fs.realPath(task.path(operand))}\n`);
    else if (target !== undefined) await task.print(`${target}\n`);
    else code = 1;
  }
  return code;
};

const realpath: Command = async (task) =>
  eachOperand(task, task.argv.slice(1), (operand) => task.print(`${task.fs.realPath(task.path(operand))}\n`));

export const FILE_COMMANDS: CommandTable = withCheckedOptions({
  cat,
  cp,
  less: cat,
  more: cat,
  find: lateCommand(async () => (await import('./find.ts')).find),
  install,
  ln,
  ls,
  mkdir,
  mktemp,
  mv,
  readlink,
  realpath,
  rm,
  rmdir,
  stat,
  tar: lateCommand(async () => (await import('./archive.ts')).tar),
  touch,
});
