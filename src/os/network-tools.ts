import type { Env, Tables, Traffic } from '../sim/env.ts';
import { readAll } from '../unix/pipe.ts';
import type { CommandTable } from '../unix/task.ts';
import { conntrack } from './conntrack.ts';
import { ipNetns } from './ip-netns.ts';
import { ipRoute } from './ip-route.ts';
import { iptables, iptablesRestore, iptablesSave } from './iptables.ts';
import { checked, withCheckedOptions } from '../unix/commands/usage/checked.ts';
import { refuse, warnOfMissing } from '../unix/commands/refuse.ts';

/** Real values of options that the simulated kernel lacks. */
const MISSING = /^(?:-p (?:ah|esp|icmp|udplite)|-t (?:raw|security))$/;
const IDLE_TARGETS = /^-j (?:CONNMARK|CT|LOG|NFLOG|NFQUEUE|NOTRACK|REDIRECT|SNAT|TPROXY|TRACE)$/;

/** Commands that show and change the network of a machine. */
export const NETWORK_TOOLS: CommandTable = {
  conntrack,
  ip: (task) => (task.argv[1] === 'netns' ? ipNetns : checked('ip', ipRoute))(task),
  ...withCheckedOptions({
    async iptables(task) {
      const { env, argv } = task;
      for (const pair of argv.map((word, at) => `${word} ${argv[at + 1] ?? ''}`)) {
        if (MISSING.test(pair)) return refuse(task, pair);
        if (IDLE_TARGETS.test(pair)) await warnOfMissing(task, pair);
      }
      const result = iptables(argv.slice(1), await tablesOf(env), await trafficOf(env));
      if (result.changes !== undefined) env.net.restore(result.changes);
      await task.print(result.stdout);
      await task.printError(result.stderr);
      return result.code;
    },
    async 'iptables-save'(task) {
      const at = task.argv.findIndex((word) => word === '-t' || word === '--table');
      const counts = task.argv.includes('-c') || task.argv.includes('--counters');
      const [tables, traffic] = [await tablesOf(task.env), counts ? await trafficOf(task.env) : undefined];
      await task.print(iptablesSave(tables, task.env.now(), at < 0 ? undefined : task.argv[at + 1], traffic));
      return 0;
    },
    async 'iptables-restore'(task) {
      const file = task.argv.slice(1).find((word) => !word.startsWith('-'));
      const text = file === undefined ? await task.wait(readAll(task.stdin)) : task.fs.read(task.path(file));
      const keeps = task.argv.some((word) => word === '-n' || word === '--noflush');
      const result = iptablesRestore(text, await tablesOf(task.env), keeps);
      if ('changes' in result) task.env.net.restore(result.changes);
      else await task.printError(`${result.error}\n`);
      return 'changes' in result ? 0 : 1;
    },
  }),
};

function trafficOf(env: Env): Promise<Traffic> {
  const result = env.deferred<Traffic>();
  env.net.traffic((traffic) => result.resolve(traffic));
  return result.promise;
}

function tablesOf(env: Env): Promise<Tables> {
  const result = env.deferred<Tables>();
  env.net.save((tables) => result.resolve(tables));
  return result.promise;
}
