import { refuse } from '../unix/commands/refuse.ts';
import { NO_SUCH_FILE } from '../unix/file-system.ts';
import { networkNamespaces } from '../unix/processes/namespaces.ts';
import { runIn } from '../unix/processes/nsenter.ts';
import { processTable } from '../unix/processes/table.ts';
import type { Command } from '../unix/task.ts';

/** `ip netns` shows the network namespaces that containerd has created for Pods. */
export const ipNetns: Command = async (task) => {
  const [action = 'list', name = '', ...argv] = task.argv.slice(2);
  const table = await processTable(task);
  const named = networkNamespaces(table);
  const finish = async (lines: readonly (string | number)[]): Promise<number> => {
    for (const line of lines) await task.print(`${line}\n`);
    return 0;
  };
  const fail = async (text: string, code: number): Promise<number> => {
    await task.printError(`${text}\n`);
    return code;
  };
  if (/^(list|ls|show)$/.test(action))
    return finish([...named.keys()].map((each, index) => `${each} (id: ${index + 1})`).reverse());
  if (action === 'identify') {
    const process = name === '' ? table.self : table.find(Number(name));
    if (process === undefined) return fail(`Cannot open network namespace: ${NO_SUCH_FILE}`, 255);
    return finish([[...named].find(([, { namespaces }]) => namespaces.net === process.namespaces.net)?.[0] ?? '']);
  }
  if (action !== 'exec' && action !== 'pids')
    return refuse(task, `"ip netns ${action}". Only the runtime creates namespaces here, one for each Pod.`);
  if (name === '') return fail('No netns name specified', 255);
  const member = named.get(name);
  if (member === undefined) return fail(`Cannot open network namespace "${name}": ${NO_SUCH_FILE}`, 255);
  if (action === 'pids')
    return finish(
      table.visible.filter(({ namespaces }) => namespaces.net === member.namespaces.net).map(({ pid }) => pid),
    );
  if (argv.length === 0) return fail('No command specified', 255);
  return (await runIn(task, table, { net: member }, argv)) ?? fail(`exec of "${argv[0]}" failed: ${NO_SUCH_FILE}`, 1);
};
