import { SECOND } from '../../../sim/env.ts';
import type { Command } from '../../../unix/task.ts';
import { flag, logLine, serveBeside, serveUntilStopped } from '../../common/server.ts';
import { reply } from './servers.ts';

/** A gRPC server with the health service. HTTP requests change its health. Models test/images/agnhost/grpc-health-checking. */
export const grpcHealthChecking: Command = async (task) => {
  const [port, httpPort] = [flag(task, 'port', '5000'), flag(task, 'http-port', '8080')];
  const delay = Number(flag(task, 'delay-unhealthy-sec', '-1'));
  let serving = true;
  if (delay >= 0) task.env.after(Math.max(1, delay * SECOND), () => (serving = false));
  await logLine(task, `Http server starting to listen on :${httpPort}`);
  serveBeside(task, Number(httpPort), (exchange) => {
    const { path } = exchange.request;
    if (path !== '/make-serving' && path !== '/make-not-serving')
      return reply(task, exchange, '404 page not found\n', 404);
    serving = path === '/make-serving';
    reply(task, exchange, `Marked as ${serving ? 'serving' : 'not-serving'}\n`);
  });
  await logLine(task, `gRPC server starting to listen on :${port}`);
  return serveUntilStopped(task, Number(port), (exchange) =>
    exchange.respond(200, JSON.stringify({ status: serving ? 'SERVING' : 'NOT_SERVING' })),
  );
};
