import { SECOND } from '../../../sim/env.ts';
import { parseInterval } from '../../../unix/commands/interval.ts';
import { findHost } from '../../../unix/commands/find-host.ts';
import type { Command } from '../../../unix/task.ts';
import { reach } from '../../common/client.ts';
import { flag } from '../../common/server.ts';
import { askDatagram } from './udp.ts';

/** Reaches a server over TCP or UDP. Tests look for the first word of the error. */
export const connect: Command = async (task) => {
  const fail = async (text: string): Promise<number> => {
    await task.printError(`${text}\n`);
    return 1;
  };
  const timeout = flag(task, 'timeout', '');
  const protocol = flag(task, 'protocol', 'tcp');
  const target = task.argv.slice(2).find((word) => !word.startsWith('-') && ![timeout, protocol].includes(word)) ?? '';
  const match = /^(.+):(\d+)$/.exec(target);
  if (match === null) return fail(`UNKNOWN: address ${target}: missing port in address`);
  const [, host = '', port = ''] = match;
  if (protocol === 'udp') {
    const ip = await findHost(task, host);
    if (ip === undefined) return fail(`DNS: lookup ${host}: no such host`);
    const result = await askDatagram(task, `${ip}:${port}`, 'hostname', parseInterval(timeout) ?? 130 * SECOND);
    return 'answer' in result ? 0 : fail(result.failure.toUpperCase());
  }
  const failed = await reach(task, host, port, parseInterval(timeout) ?? 130 * SECOND);
  switch (failed?.failure) {
    case undefined:
      return 0;
    case 'unknown host':
      return fail(`DNS: lookup ${host}: no such host`);
    case 'refused':
      return fail('REFUSED');
    case 'unreachable':
      return fail(`OTHER: dial tcp ${failed?.ip ?? ''}:${port}: connect: no route to host`);
    default:
      return fail('TIMEOUT');
  }
};
