import { userName } from '../commands/owner.ts';
import { FileError, type FileSystem } from '../file-system.ts';
import type { ShellPlace } from '../terminal/messages.ts';
import type { Shell } from './interpreter.ts';

/** The prompts of bash and of sh, by the distribution's name. Others have BusyBox's. */
const PROMPTS: readonly (readonly [RegExp, bash: string, sh: string])[] = [
  [/^(?:debian|ubuntu|kali)$/, '\\u@\\h:\\w\\$ ', '\\$ '],
  [/^(?:almalinux|amzn|centos|fedora|ol|rhel|rocky)$/, '[\\u@\\h \\W]\\$ ', 'sh-5.1\\$ '],
  [/(?:)/, 'bash-5.2\\$ ', '\\w \\$ '],
];
/** Bash on the laptop and the machines. */
const HOST_PROMPT = '\\h:\\w\\$ ';
const MAX_FILES = 500;

export function promptOf(shell: Shell): string {
  const { task } = shell;
  const { fs, cwd, context } = task;
  const isContainer = context.program !== undefined;
  // Most images of applications are based on Debian.
  const system =
    /^ID="?(\w+)/m.exec(fs.head('/etc/os-release'))?.[1] ?? ('apt-get' in context.commands ? 'debian' : '');
  const [, bash = '', other = ''] = PROMPTS.find(([name]) => name.test(system)) ?? [];
  const home = task.vars.get('HOME') ?? '/root';
  const short = cwd === home || cwd.startsWith(`${home}/`) ? `~${cwd.slice(home.length)}` : cwd;
  const name = isContainer ? userName(task, fs.user.uid) : (task.vars.get('USER') ?? 'root');
  const texts: Readonly<Record<string, string>> = {
    $: (isContainer ? fs.user.uid === 0 : name === 'root') ? '#' : '$',
    W: short.split('/').at(-1) || '/',
    h: context.hostname.split('.')[0] ?? '',
    u: /^\d+$/.test(name) ? 'I have no name!' : name,
    w: short,
  };
  const standard = !task.name.endsWith('bash') ? other : isContainer ? bash : HOST_PROMPT;
  return (shell.get('PS1') ?? standard).replace(/\\([$Whuw])/g, (_, letter: string) => texts[letter] ?? '');
}

export function placeOf(shell: Shell, isNested: boolean): ShellPlace {
  const { task, aliases } = shell;
  const { env, fs, cwd, vars, context } = task;
  const commands = [...Object.keys(context.commands), ...aliases.keys()].filter((name) => /^\w/.test(name));
  return {
    host: env.host,
    cwd,
    home: shell.get('HOME') ?? vars.get('HOME') ?? '/root',
    ...(isNested ? { commands } : customizationsOf(shell)),
    ...(context.program !== undefined && { files: filesNear(fs, cwd) }),
  };
}

/** What the page's buttons must allow for when they type a command. */
function customizationsOf(shell: Shell): Pick<ShellPlace, 'redefined' | 'kubeconfig'> {
  const { aliases, functions, task } = shell;
  const redefined = [...aliases.keys(), ...functions.keys()].filter((name) =>
    Object.hasOwn(task.context.commands, name),
  );
  const kubeconfig = shell.environment().get('KUBECONFIG') ?? '';
  return { ...(redefined.length > 0 && { redefined }), ...(kubeconfig !== '' && { kubeconfig }) };
}

/** Breadth first, starting with the working directory. Directories end with a slash. */
function filesNear(fs: FileSystem, cwd: string): readonly string[] {
  const found = new Set([cwd.replace(/\/?$/, '/'), '/']);
  for (const path of found) {
    if (!path.endsWith('/') || /^\/(?:proc|sys)\//.test(path)) continue;
    for (const name of namesIn(fs, path.slice(0, -1) || '/').slice(0, MAX_FILES - found.size))
      found.add(path + name + (fs.kind(path + name) === 'directory' ? '/' : ''));
  }
  return [...found];
}

function namesIn(fs: FileSystem, directory: string): readonly string[] {
  try {
    return fs.list(directory);
  } catch (error) {
    // As in bash, Tab offers nothing in a directory that the user can't read.
    if (error instanceof FileError) return [];
    throw error;
  }
}
