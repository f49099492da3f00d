import { headerName } from '../../lib/http-text.ts';
import { formatHttpDate } from '../../lib/time.ts';
import type { Command, CommandTable } from '../../unix/task.ts';
import type { ImageFamily } from '../../oci/image.ts';
import { flag, logLine, serveUntilStopped } from '../common/server.ts';

/** Answers with its own name and addresses, and with the request. Source: traefik/whoami, app.go. */
export const whoami: ImageFamily = {
  repository: 'docker.io/traefik/whoami',
  program: 'whoami',
  config: { entrypoint: ['/whoami'] },
  tags: {
    versions: 'v1.5.0 v1.6.0..1 v1.7.0..1 v1.8.0..7 v1.9.0 v1.10.0..4 v1.11.0',
    names: { latest: 'v1.11' },
    variants: [{ layers: [130_000, 290_000, 2_400_000] }],
  },
};

/** `isFork`: sixeyed/whoami. Source: courselabs/kubernetes, labs/docker/whoami/app.go. */
const serve =
  (isFork: boolean): Command =>
  async (task) => {
    const isQuiet = isFork && flag(task, 'mode', task.vars.get('WHOAMI_MODE') ?? '') === 'q';
    let health = 200;
    const port = Number(flag(task, 'port', task.vars.get('WHOAMI_PORT_NUMBER') ?? '80'));
    const name = flag(task, 'name', task.vars.get('WHOAMI_NAME') ?? '');
    await logLine(task, `Starting up on port ${port}`);
    return serveUntilStopped(
      task,
      port,
      (exchange) => {
        const { method, path, headers, body } = exchange.request;
        if (path === '/health' && method === 'POST') {
          const isStatus = /^[1-9]\d\d$/.test(body.trim());
          if (isStatus) health = Number(body);
          return exchange.respond(isStatus ? 200 : 400, '');
        }
        if (path === '/health' || (isFork && health !== 200)) return exchange.respond(health, '');
        const { host = '', ...others } = headers;
        const lines = [
          ...(name === '' ? [] : [`Name: ${name}`]),
          `Hostname: ${task.context.hostname}`,
          ...(isFork ? [] : ['IP: 127.0.0.1']),
          `IP: ${task.env.ip}`,
        ];
        const request = [
          `RemoteAddr: ${exchange.peer}`,
          `${method} ${path} HTTP/1.1`,
          `Host: ${host}`,
          ...Object.keys(others)
            .sort()
            .map((header) => `${headerName(header)}: ${others[header] ?? ''}`),
        ];
        exchange.respond(200, `${[...lines, ...(isQuiet ? [] : [...request, ''])].join('\n')}\n`, {
          'content-type': 'text/plain; charset=utf-8',
          date: formatHttpDate(task.env.now()),
        });
      },
      async () => {},
    );
  };

export const WHOAMI_COMMANDS: CommandTable = { '/whoami': serve(false), '/app/whoami': serve(true) };
