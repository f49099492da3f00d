import { headerName } from '../../lib/http-text.ts';
import { formatHttpDate } from '../../lib/time.ts';
import type { CommandTable } from '../../unix/task.ts';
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

export const WHOAMI_COMMANDS: CommandTable = {
  '/whoami': async (task) => {
    const port = Number(flag(task, 'port', task.vars.get('WHOAMI_PORT_NUMBER') ?? '80'));
    const name = flag(task, 'name', task.vars.get('WHOAMI_NAME') ?? '');
    await logLine(task, `Starting up on port ${port}`);
    return serveUntilStopped(
      task,
      port,
      (exchange) => {
        const { method, path, headers } = exchange.request;
        const { host = '', ...others } = headers;
        const lines = [
          ...(name === '' ? [] : [`Name: ${name}`]),
          `Hostname: ${task.context.hostname}`,
          'IP: 127.0.0.1',
          `IP: ${task.env.ip}`,
          `RemoteAddr: ${exchange.peer}`,
          `${method} ${path} HTTP/1.1`,
          `Host: ${host}`,
          ...Object.keys(others)
            .sort()
            .map((header) => `${headerName(header)}: ${others[header] ?? ''}`),
        ];
        exchange.respond(200, `${lines.join('\n')}\n\n`, {
          'content-type': 'text/plain; charset=utf-8',
          date: formatHttpDate(task.env.now()),
        });
      },
      async () => {},
    );
  },
};
