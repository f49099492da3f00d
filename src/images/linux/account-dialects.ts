// The options and texts of the commands that add users and groups.
import type { Task } from '../../unix/task.ts';

export class AccountError extends Error {
  override readonly name = 'AccountError';
  /** The other dialects always end with 1. */
  readonly shadowCode: number;
  constructor(message: string, shadowCode = 1) {
    super(message);
    this.shadowCode = shadowCode;
  }
}

export interface Dialect {
  readonly name: 'busybox' | 'debian' | 'shadow';
  /** By command. `uid|u=` has two names and takes a value. Kubarium lacks the options with `!`. */
  readonly options: Readonly<Record<string, string>>;
  readonly notRoot: string;
  nameTaken(kind: string, name: string): string;
  idTaken(kind: 'UID' | 'GID', id: string): string;
  unknown(kind: string, name: string): string;
}

const BUSYBOX: Dialect = {
  name: 'busybox',
  options: {
    addgroup: 'gid|g= system|S',
    adduser:
      'home|h= comment|gecos|g= shell|s= ingroup|G= disabled-password|empty-password|D system|S no-create-home|H uid|u= skel|k!',
  },
  notRoot: 'permission denied (are you root?)',
  nameTaken: (kind, name) => `${kind} '${name}' in use`,
  idTaken: (kind, id) => `${kind.toLowerCase()} '${id}' in use`,
  unknown: (kind, name) => `unknown ${kind} ${name}`,
};

const DEBIAN_OPTIONS =
  'uid|u= gid= ingroup= group system home= shell= comment|gecos= no-create-home disabled-password disabled-login quiet|q verbose allow-bad-names|allow-all-names|force-badname firstuid|lastuid|firstgid|lastgid|add-extra-groups|conf|debug!';
const DEBIAN: Dialect = {
  name: 'debian',
  options: { addgroup: DEBIAN_OPTIONS, adduser: DEBIAN_OPTIONS },
  notRoot: 'Only root may add a user or group to the system.',
  nameTaken: (kind, name) => `The ${kind} \`${name}' already exists.`,
  idTaken: (kind, id) => `The ${kind} ${kind === 'UID' ? id : `\`${id}'`} is already in use.`,
  unknown: (kind, name) => `The ${kind} \`${name}' does not exist.`,
};

const SHADOW: Dialect = {
  name: 'shadow',
  options: {
    groupadd: 'gid|g= system|r force|f non-unique|o password|p= key|K|root|R|prefix|P|users|U!',
    useradd:
      'uid|u= gid|g= groups|G= home|home-dir|d= shell|s= comment|c= password|p= system|r create-home|m no-create-home|M user-group|U no-user-group|N non-unique|o no-log-init|l badname base-dir|b|defaults|D|expiredate|e|inactive|f|skel|k|key|K|root|R|prefix|P|selinux-user|Z!',
    usermod: 'append|a groups|G=',
  },
  notRoot: 'Permission denied.',
  nameTaken: (kind, name) => `${kind} '${name}' already exists`,
  idTaken: (kind, id) => (kind === 'UID' ? `UID ${id} is not unique` : `GID '${id}' already exists`),
  unknown: (kind, name) => `${kind} '${name}' does not exist`,
};

export function dialectOf({ name, fs }: Task): Dialect {
  if (!name.startsWith('add')) return SHADOW;
  if (fs.isFile('/etc/alpine-release') || !fs.isFile('/etc/os-release')) return BUSYBOX;
  // Red Hat's adduser is another name of useradd.
  return /debian/.test(fs.read('/etc/os-release')) ? DEBIAN : SHADOW;
}

interface Arguments {
  /** By their first name. */
  readonly options: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
  readonly lacking?: string;
}

export function readOptions({ name: command, argv }: Task, dialect: Dialect): Arguments {
  const known = `${dialect.options[command] ?? dialect.options['useradd']} help!`.split(' ');
  const options = new Map<string, string>();
  const operands: string[] = [];
  const words = argv.slice(1);
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    // Debian's long options need only one dash.
    const long = (dialect === DEBIAN ? /^--?([\w-]+)(?:=(.*))?$/ : /^--([\w-]+)(?:=(.*))?$/).exec(word);
    const [, name, rest] = long ?? /^-(\w)(.+)?$/.exec(word) ?? [];
    if (name === undefined) {
      operands.push(word);
      continue;
    }
    const option = known.find((one) => one.split(/[|=!]/).includes(name));
    if (option?.endsWith('!') ?? command === 'usermod') return { options, operands, lacking: word };
    if (option === undefined) throw new AccountError(`invalid option -- '${name}'`, 2);
    const hasValue = option.endsWith('=');
    options.set(option.split(/[|=]/)[0] ?? '', hasValue ? (rest ?? words.shift() ?? '') : '');
    if (!hasValue && rest !== undefined) words.unshift(`-${rest}`);
  }
  return { options, operands };
}
