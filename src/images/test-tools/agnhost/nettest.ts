import type { Command } from '../../../unix/task.ts';
import { flag, serveUntilStopped } from '../../common/server.ts';
import { reply } from './servers.ts';

/** Counts which pods have reported to it. Models test/images/agnhost/nettest, but looks for no other pods itself. */
export const nettest: Command = (task) => {
  const Hostname = task.context.hostname;
  const received = new Map<string, number>();
  const errors: string[] = [];
  return serveUntilStopped(task, Number(flag(task, 'port', '8080')), (exchange) => {
    switch (exchange.request.path.split('?')[0]) {
      case '/read': {
        const Received = received.size === 0 ? null : Object.fromEntries(received);
        const state = { Hostname, Sent: null, Received, Errors: errors, Log: null, StillContactingPeers: false };
        return reply(task, exchange, JSON.stringify(state, undefined, '\t'));
      }
      case '/write': {
        const source = /"Source"\s*:\s*"([^"]+)"/i.exec(exchange.request.body)?.[1];
        if (source === undefined) errors.push(`${Hostname}: Got request with no source`);
        else received.set(source, (received.get(source) ?? 0) + 1);
        return reply(task, exchange, `${JSON.stringify({ Hostname })}\n`);
      }
      case '/status':
        return reply(task, exchange, received.size >= Number(flag(task, 'peers', '8')) ? 'pass' : 'fail');
      case '/quit':
        return task.env.exit(0);
      default:
        return reply(task, exchange, '404 page not found\n', 404);
    }
  });
};
