import { compareStrings } from '../../lib/order.ts';
import type { MachineState } from '../../sim/services.ts';
import { processTable, type Process } from '../processes/table.ts';
import type { Command, Task } from '../task.ts';
import { withLetters } from './options.ts';
import { warnOfOtherOptions } from './refuse.ts';

interface Socket {
  readonly state: string;
  readonly local: string;
  readonly remote: string;
  readonly pid: number;
}

/** The TCP sockets of this network namespace. `-l` and `-a` show ports on which processes listen. Without `-l`, connections follow. */
async function socketsOf(task: Task, options: string): Promise<readonly Socket[]> {
  const answer = task.env.deferred<MachineState>();
  task.env.services.inspect('', (machine) => answer.resolve(machine));
  const { sockets, connections } = await task.wait(answer.promise);
  const listening = sockets
    .filter(({ ip }) => ip === task.env.ip)
    .sort((a, b) => a.port - b.port)
    .map(({ address, port, pid }) => ({ state: 'LISTEN', local: `${address}:${port}`, remote: '0.0.0.0:*', pid }));
  const connected = connections
    .filter(({ ip }) => ip === task.env.ip)
    .sort((a, b) => compareStrings(`${a.local} ${a.remote}`, `${b.local} ${b.remote}`));
  return [...(/[la]/.test(options) ? listening : []), ...(options.includes('l') ? [] : connected)];
}

const LETTERS = { all: 'a', listening: 'l', numeric: 'n', processes: 'p', programs: 'p', tcp: 't' };
const optionsOf = ({ argv }: Task): string => withLetters(argv.slice(1), LETTERS).join('');

/** Finds a socket's process. Undefined: `-p` wasn't given, or the process is in another PID namespace. */
async function ownerFinder(task: Task, options: string): Promise<(socket: Socket) => Process | undefined> {
  const visible = options.includes('p') ? (await processTable(task)).visible : [];
  // The kernel knows only the container. Its server is usually the first process that isn't a shell.
  return ({ pid }) => {
    const members = visible.filter(({ owner }) => owner.pid === pid);
    return members.toSorted((a, b) => a.startedAt - b.startedAt).find(({ name }) => !name.endsWith('sh')) ?? members[0];
  };
}

export const netstat: Command = async (task) => {
  const options = optionsOf(task);
  const which = options.includes('l')
    ? 'only servers'
    : options.includes('a')
      ? 'servers and established'
      : 'w/o servers';
  const withOwner = options.includes('p');
  const ownerOf = await ownerFinder(task, options);
  const nameOf = (owner?: Process): string => (owner ? `${owner.pid}/${owner.comm}` : '-');
  await task.print(
    `Active Internet connections (${which})\nProto Recv-Q Send-Q Local Address           Foreign Address         State       ${withOwner ? 'PID/Program name    ' : ''}\n`,
  );
  for (const socket of await socketsOf(task, options))
    await task.print(
      `tcp        0      0 ${socket.local.padEnd(23)} ${socket.remote.padEnd(23)} ${socket.state.padEnd(11)} ${withOwner ? nameOf(ownerOf(socket)) : ''}\n`,
    );
  return 0;
};

/** ss has shorter names of states. */
const STATES: Readonly<Record<string, string>> = { ESTABLISHED: 'ESTAB', SYN_SENT: 'SYN-SENT' };
const cut = (address: string): readonly [string, string] => {
  const colon = address.lastIndexOf(':');
  return [address.slice(0, colon), address.slice(colon + 1)];
};

/** The columns are as wide as their longest text. Addresses end at their colon. */
export const ss: Command = async (task) => {
  await warnOfOtherOptions(task, /^(?:-[4alnptu]+|--(?:all|listening|numeric|processes|tcp))$/);
  const options = optionsOf(task);
  const sockets = await socketsOf(task, options);
  const ownerOf = await ownerFinder(task, options);
  const usersOf = (owner?: Process): string => (owner ? ` users:(("${owner.comm}",pid=${owner.pid},fd=3))` : '');
  const rows = [
    {
      state: 'State',
      sizes: ['Recv-Q', 'Send-Q'],
      local: ['Local Address', 'Port'],
      remote: ['Peer Address', 'Port'],
      process: 'Process',
    },
    ...sockets.map((socket) => ({
      state: STATES[socket.state] ?? socket.state,
      process: usersOf(ownerOf(socket)),
      sizes: ['0', socket.state === 'LISTEN' ? '4096' : '0'],
      local: cut(socket.local),
      remote: cut(socket.remote),
    })),
  ];
  const width = (of: (row: (typeof rows)[number]) => string | undefined): number =>
    Math.max(...rows.map((row) => (of(row) ?? '').length));
  const widths = {
    state: width(({ state }) => state),
    local: [width(({ local }) => local[0]), width(({ local }) => local[1])] as const,
    remote: [width(({ remote }) => remote[0]), width(({ remote }) => remote[1])] as const,
    process: width(({ process }) => process),
  };
  const place = ([ip = '', port = '']: readonly string[], [left, right]: readonly [number, number]): string =>
    `${ip.padStart(left)}:${port.padEnd(right)}`;
  for (const { state, sizes, local, remote, process } of rows) {
    const [received = '', sent = ''] = sizes;
    await task.print(
      `${state.padEnd(widths.state)} ${received.padEnd(6)} ${sent.padEnd(6)} ${place(local, widths.local)} ${place(remote, widths.remote)}${process.padEnd(widths.process)}\n`,
    );
  }
  return 0;
};
