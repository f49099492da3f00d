import { Tabwriter } from '../cli/text/tabwriter.ts';
import { Glob } from '../lib/glob.ts';
import { sortBy } from '../lib/order.ts';
import { formatRfc1123z, formatTime } from '../lib/time.ts';
import { DAY, HOUR, MINUTE, SECOND } from '../lib/time.ts';
import type { Micros } from '../sim/env.ts';
import type { MachineState, ServiceAction, ServiceState } from '../sim/services.ts';
import { commandOf } from '../unix/processes/table.ts';
import { refuse } from '../unix/commands/refuse.ts';
import { runChild } from '../unix/commands/run-child.ts';
import { UNIT_FOLDERS } from '../sim/unit-file.ts';
import type { Command, Task } from '../unix/task.ts';
import { entriesOf } from './journalctl.ts';
import { power } from './shutdown.ts';
import { exitText, inspect, isFailure, serviceName, serviceOf, unitOf } from './units.ts';
import { checked } from '../unix/commands/usage/checked.ts';

const ACTIONS: Readonly<Record<string, ServiceAction>> = {
  start: 'start',
  stop: 'stop',
  restart: 'restart',
  reload: 'restart',
  'reload-or-restart': 'restart',
  enable: 'enable',
  disable: 'disable',
};
/** systemctl's exit codes. */
const NOT_ACTIVE = 3;
const NO_SUCH_UNIT = 4;
const NOT_INSTALLED = 5;

/** Starts, stops and explains the machine's services. */
export const systemctl: Command = checked('systemctl', async (task) => {
  const words = task.argv.slice(1).filter((word) => !word.startsWith('-'));
  const [verb = 'list-units', ...units] = words;
  const machine = await inspect(task);
  const action = Object.hasOwn(ACTIONS, verb) ? ACTIONS[verb] : undefined;
  if (action !== undefined) return act(task, machine, verb, action, units);
  const isQuiet = task.argv.includes('-q');
  switch (verb) {
    case 'daemon-reexec':
    case 'daemon-reload':
      task.env.services.control('', 'daemon-reload');
      return 0;
    case 'cat':
      return each(units, async (name) => {
        const paths = unitFiles(task, name);
        if (paths.length === 0) await task.printError(`No files found for ${name}.service.\n`);
        else await task.print(paths.map((path) => `# ${path}\n${task.env.disk.read(path) ?? ''}`).join('\n'));
        return paths.length === 0 ? 1 : 0;
      });
    case 'halt':
    case 'poweroff':
    case 'reboot':
      power(task.env, verb === 'reboot' ? 'reboot' : 'poweroff');
      return 0;
    case 'status':
      return each(units, async (name) => {
        const service = serviceOf(machine, name);
        if (service === undefined) {
          await task.printError(`Unit ${name}.service could not be found.\n`);
          return NO_SUCH_UNIT;
        }
        await warn(task, service);
        await task.print(statusText(task, await inspect(task, name), service));
        return service.state === 'running' ? 0 : NOT_ACTIVE;
      });
    case 'is-active':
      return each(units, async (name) => {
        const service = serviceOf(machine, name);
        if (!isQuiet) await task.print(`${activeWord(service)}\n`);
        return service?.state === 'running' ? 0 : service === undefined ? NO_SUCH_UNIT : NOT_ACTIVE;
      });
    case 'is-enabled':
      return each(units, async (name) => {
        const service = serviceOf(machine, name);
        if (!isQuiet)
          await task.print(`${service === undefined ? 'not-found' : service.enabled ? 'enabled' : 'disabled'}\n`);
        return service?.enabled === true ? 0 : service === undefined ? NO_SUCH_UNIT : 1;
      });
    case 'list-units':
      await task.print(listText(matching(machine, units)));
      return 0;
    case 'list-unit-files':
      return listFiles(task, matching(machine, units));
    default:
      await task.printError(`Unknown command verb '${verb}'.\n`);
      return 1;
  }
});

const SERVICE_USAGE = 'Usage: service < option > | --status-all | [ service_name [ command | --full-restart ] ]\n';

/** Debian's `service NAME ACTION` passes these actions to systemctl, and others to a script in /etc/init.d, which no service here has. */
export const serviceCommand: Command = async (task) => {
  const [, name, action = ''] = task.argv;
  if (name === '--status-all') return refuse(task, 'the scripts in /etc/init.d. Use: systemctl list-units');
  if (name !== undefined && /^(?:start|stop|status|(?:try-)?restart|(?:force-)?reload)$/.test(action))
    return (await runChild(task, ['systemctl', action.replace('force-', ''), name])) ?? 127;
  await task.printError(name === undefined || name.startsWith('-') ? SERVICE_USAGE : `${name}: unrecognized service\n`);
  return 1;
};

async function each(units: readonly string[], check: (name: string) => Promise<number>): Promise<number> {
  let code = 0;
  for (const unit of units) code = (await check(serviceName(unit))) || code;
  return code;
}

async function act(
  task: Task,
  machine: MachineState,
  verb: string,
  action: ServiceAction,
  units: readonly string[],
): Promise<number> {
  if (units.length === 0) {
    await task.printError('Too few arguments.\n');
    return 1;
  }
  const { services } = task.env;
  const job = action === 'enable' ? 'start' : action === 'disable' ? 'stop' : action;
  return each(units, async (name) => {
    const service = serviceOf(machine, name);
    if (service === undefined) {
      if (unitFiles(task, name).length > 0) return refuse(task, 'adding services to a machine');
      await task.printError(`Failed to ${verb} ${name}.service: Unit ${name}.service not found.\n`);
      return NOT_INSTALLED;
    }
    if (action === 'start' || action === 'restart') await warn(task, service);
    services.control(name, action);
    if (action === 'enable' || action === 'disable') {
      if (service.enabled !== (action === 'enable')) await task.printError(linkText(name, action));
      if (!task.argv.includes('--now')) return 0;
      services.control(name, job);
    }
    if ((await untilDone(task, service, job)) || unitOf(name).notifies !== true) return 0;
    await task.printError(
      `Job for ${name}.service failed because the control process exited with error code.\nSee "systemctl status ${name}.service" and "journalctl -xeu ${name}.service" for details.\n`,
    );
    return 1;
  });
}

/** systemctl waits until the service has started or stopped. Returns false if it ended at once, and systemd will try again later. */
async function untilDone(task: Task, before: ServiceState, action: ServiceAction): Promise<boolean> {
  for (;;) {
    const now = serviceOf(await inspect(task), before.name);
    if (now === undefined) return true;
    if (action === 'stop' && now.state !== 'running') return true;
    if (action !== 'stop' && now.state === 'running' && (now.since > before.since || action === 'start')) return true;
    if (now.state === 'waiting' && now.since > before.since && now.exit !== undefined && isFailure(now.exit))
      return false;
    await task.sleep(SECOND / 20);
  }
}

/** The unit file comes first, then its drop-ins. */
function unitFiles({ env }: Task, name: string): readonly string[] {
  return UNIT_FOLDERS.flatMap((folder) => env.disk.list(`${folder}${name}.service`));
}

/** A restart still uses the old unit file. */
async function warn(task: Task, { name, outdated }: ServiceState): Promise<void> {
  if (outdated === true)
    await task.printError(
      `Warning: The unit file, source configuration file or drop-ins of ${name}.service changed on disk. Run 'systemctl daemon-reload' to reload units.\n`,
    );
}

function linkText(name: string, action: 'enable' | 'disable'): string {
  const link = `/etc/systemd/system/multi-user.target.wants/${name}.service`;
  return action === 'enable'
    ? `Created symlink '${link}' → '/usr/lib/systemd/system/${name}.service'.\n`
    : `Removed '${link}'.\n`;
}

function activeWord(service: ServiceState | undefined): string {
  if (service?.state === 'running') return 'active';
  return service?.state === 'waiting' ? 'activating' : 'inactive';
}

function statusText(task: Task, machine: MachineState, service: ServiceState): string {
  const { name, enabled, state, since, exit } = service;
  const { env } = task;
  const unit = unitOf(name);
  const when = `since ${weekday(since)} ${formatTime(since).replace('T', ' ').replace('Z', ' UTC')}; ${ago(env.now() - since)} ago`;
  const main = machine.processes.find((process) => process.name === name);
  const active =
    state === 'running'
      ? `active (running) ${when}`
      : state === 'waiting'
        ? `activating (auto-restart) (Result: ${exit?.signal === undefined ? 'exit-code' : 'signal'}) ${when}`
        : `inactive (dead) ${when}`;
  const dropIns = unitFiles(task, name).filter((path) => path.endsWith('.conf'));
  const row = (label: string, text: string): string => `${label.padStart(11)}: ${text}\n`;
  const children = machine.processes.filter(({ parent, isolation }) => parent === main?.pid && isolation === undefined);
  return [
    `${state === 'running' ? '●' : state === 'waiting' ? '●' : '○'} ${name}.service - ${unit.description}\n`,
    row(
      'Loaded',
      `loaded (/usr/lib/systemd/system/${name}.service; ${enabled ? 'enabled' : 'disabled'}; preset: enabled)`,
    ),
    dropIns.length === 0
      ? ''
      : `${row('Drop-In', folderOf(dropIns[0] ?? ''))}${' '.repeat(13)}└─${dropIns.map(baseName).join(', ')}\n`,
    row('Active', active),
    unit.docs === '' ? '' : row('Docs', unit.docs),
    main === undefined && exit !== undefined ? row('Process', `(${exitText(exit)})`) : '',
    main === undefined ? '' : row('Main PID', `${main.pid} (${name})`),
    main === undefined ? '' : row('CGroup', `/system.slice/${name}.service`),
    ...(main === undefined ? [] : [main, ...children]).map(
      (process, index, all) =>
        `${' '.repeat(13)}${index === all.length - 1 ? '└' : '├'}─${process.pid} ${commandOf(process).join(' ')}\n`,
    ),
    '\n',
    ...entriesOf(machine, name, task.context.hostname)
      .slice(-10)
      .map(({ text }) => text),
  ].join('');
}

function matching({ services }: MachineState, patterns: readonly string[]): readonly ServiceState[] {
  const globs = patterns.map((pattern) => new Glob(pattern));
  return services.filter(({ name }) => globs.length === 0 || globs.some((glob) => glob.test(`${name}.service`)));
}

async function listFiles(task: Task, services: readonly ServiceState[]): Promise<number> {
  const files = sortBy(services, ({ name }) => name).map(({ name, enabled }) => [
    `${name}.service`,
    enabled ? 'enabled' : 'disabled',
    'enabled',
  ]);
  const table = new Tabwriter((text) => void task.print(text), { minWidth: 0, padding: 1 });
  for (const row of [['UNIT FILE', 'STATE', 'PRESET'], ...files]) table.write(`${row.join('\t')}\n`);
  table.flush();
  await task.print(`\n${files.length} unit files listed.\n`);
  return files.length === 0 ? 1 : 0;
}

function listText(services: readonly ServiceState[]): string {
  const rows = services.map((service) => {
    const failed = service.exit !== undefined && service.state === 'waiting' && isFailure(service.exit);
    const sub = service.state === 'running' ? 'running' : failed ? 'auto-restart' : 'dead';
    return `  ${`${service.name}.service`.padEnd(24)} loaded ${activeWord(service).padEnd(10)} ${sub.padEnd(12)} ${unitOf(service.name).description}\n`;
  });
  return `  ${'UNIT'.padEnd(24)} LOAD   ${'ACTIVE'.padEnd(10)} ${'SUB'.padEnd(12)} DESCRIPTION\n${rows.join('')}\n${rows.length} loaded units listed.\n`;
}

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));
const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

const weekday = (at: Micros): string => formatRfc1123z(at).slice(0, 3);

/** `5min 2s`, as systemd prints durations: the two largest units. */
function ago(time: Micros): string {
  const parts: string[] = [];
  let rest = Math.max(0, time);
  for (const [unit, size] of [
    [' days', DAY],
    ['h', HOUR],
    ['min', MINUTE],
    ['s', SECOND],
  ] as const) {
    const count = Math.floor(rest / size);
    rest -= count * size;
    if (count > 0) parts.push(`${count}${unit}`);
  }
  return parts.length === 0 ? `${Math.floor(time / 1_000)}ms` : parts.slice(0, 2).join(' ');
}
