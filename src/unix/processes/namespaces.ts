// How Linux names namespaces, and lsns, which lists them.
import { groupBy } from '../../lib/group-by.ts';
import { uuidText } from '../../lib/uuid.ts';
import { INIT_PID, NAMESPACE_TYPES, type NamespaceType } from '../../sim/isolation.ts';
import { parseOptions, withLetters } from '../commands/options.ts';
import { userName } from '../commands/owner.ts';
import { refuse } from '../commands/refuse.ts';
import type { Command, Task } from '../task.ts';
import { processTable, type Process, type ProcessTable } from './table.ts';

const MACHINE_INODES: Readonly<Record<NamespaceType, number>> = {
  time: 4_026_531_834,
  cgroup: 4_026_531_835,
  pid: 4_026_531_836,
  user: 4_026_531_837,
  uts: 4_026_531_838,
  ipc: 4_026_531_839,
  net: 4_026_531_840,
  mnt: 4_026_531_841,
};
const FIRST_INODE = 4_026_532_000;

export const NETNS_FOLDER = '/run/netns';

/** `owner`: as in Namespaces. */
export const inodeOf = (type: NamespaceType, owner: number): number =>
  owner === INIT_PID
    ? MACHINE_INODES[type]
    : FIRST_INODE + owner * NAMESPACE_TYPES.length + NAMESPACE_TYPES.indexOf(type);

/** The Pods' network namespaces by the names that containerd gives them, oldest first. Each has one of its processes. */
export function networkNamespaces({ all }: ProcessTable): ReadonlyMap<string, Process> {
  const inPods = all.filter(({ namespaces, owner }) => namespaces.net !== INIT_PID && owner.isolation?.sandbox);
  return new Map(
    inPods.map((process) => [`cni-${uuidText(process.owner.isolation?.sandbox.slice(0, 32) ?? '')}`, process]),
  );
}

interface Namespace {
  readonly type: NamespaceType;
  readonly inode: number;
  /** The one with the lowest PID is `first`. */
  readonly members: readonly Process[];
  readonly first: Process;
}

const LETTERS = { list: 'l', noheadings: 'n', notruncate: 'u', output: 'o', task: 'p', type: 't' };
const NUMERIC_COLUMNS = ['NS', 'NPROCS', 'PID', 'PPID', 'UID', 'NETNSID'];

export const lsns: Command = async (task) => {
  const { flags, values, repeated, operands, unknown } = parseOptions(
    withLetters(task.argv.slice(1), LETTERS),
    'lnu',
    'opt',
  );
  if (unknown !== undefined || operands.length > 0)
    return refuse(task, unknown ? `the option -${unknown}` : operands.join(' '));
  const types = repeated.get('t');
  const wrongType = types?.find((type) => !NAMESPACE_TYPES.some((known) => known === type));
  if (wrongType !== undefined) return fail(task, `unknown namespace type: ${wrongType}`);
  const table = await processTable(task);
  const columns = columnsOf(task, table);
  const usual = `NS,TYPE,NPROCS,PID,USER,${String(types) === 'net' ? 'NETNSID,NSFS,' : ''}COMMAND`;
  const names = (values.get('o') ?? usual).replace(/^\+/, `${usual},`).toUpperCase().split(',');
  const wrongColumn = names.find((name) => !Object.hasOwn(columns, name));
  if (wrongColumn !== undefined) return fail(task, `unknown column: ${wrongColumn}`);

  const wanted = values.has('p') ? table.find(Number(values.get('p'))) : undefined;
  const rows = NAMESPACE_TYPES.filter((type) => types?.includes(type) ?? true)
    .flatMap((type) =>
      [...groupBy(table.visible, ({ namespaces }) => String(namespaces[type]))].map(([owner, members]): Namespace => ({
        type,
        members,
        inode: inodeOf(type, Number(owner)),
        first: members[0],
      })),
    )
    .filter(({ members }) => !values.has('p') || members.some((member) => member === wanted))
    .sort((a, b) => a.inode - b.inode)
    .map((namespace) => names.map((name) => String(columns[name]?.(namespace))));
  if (rows.length > 0 && !flags.has('n')) rows.unshift(names);
  const widths = names.map((_, index) => Math.max(...rows.map((row) => row[index]?.length ?? 0)));
  for (const row of rows) {
    const cells = row.map((text, index) =>
      NUMERIC_COLUMNS.includes(names[index] ?? '')
        ? text.padStart(widths[index] ?? 0)
        : text.padEnd(widths[index] ?? 0),
    );
    await task.print(`${cells.join(' ').trimEnd()}\n`);
  }
  return 0;
};

function columnsOf(task: Task, table: ProcessTable): Record<string, (namespace: Namespace) => string | number> {
  const named = [...networkNamespaces(table)];
  const indexOf = ({ type, first }: Namespace): number =>
    named.findIndex(([, { namespaces }]) => type === 'net' && namespaces.net === first.namespaces.net);
  return {
    COMMAND: ({ first }) => first.argv.join(' ').replaceAll('\n', ' '),
    NETNSID: (namespace) => indexOf(namespace) + 1 || (namespace.type === 'net' ? 'unassigned' : ''),
    NPROCS: ({ members }) => members.length,
    NS: ({ inode }) => inode,
    NSFS: (namespace) => named[indexOf(namespace)]?.[0].replace(/^/, `${NETNS_FOLDER}/`) ?? '',
    PATH: ({ first, type }) => `/proc/${first.pid}/ns/${type}`,
    PID: ({ first }) => first.pid,
    PPID: ({ first }) => first.ppid,
    TYPE: ({ type }) => type,
    UID: ({ first }) => first.user.uid,
    USER: ({ first }) => userName(task, first.user.uid),
  };
}

async function fail(task: Task, text: string): Promise<number> {
  await task.printError(`lsns: ${text}\n`);
  return 1;
}
