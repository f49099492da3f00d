import { formatHttpDate, formatTime } from '../../lib/time.ts';
import { logTime } from '../common/web-server.ts';
import type { Command, CommandTable } from '../../unix/task.ts';
import type { ImageFamily } from '../../oci/image.ts';
import { flag, serveUntilStopped } from '../common/server.ts';

export const httpEcho: ImageFamily = {
  repository: 'docker.io/hashicorp/http-echo',
  program: 'http-echo',
  config: { entrypoint: ['/http-echo'] },
  tags: { versions: '0.2.0..3 1.0.0', names: { alpine: '1.0.0' }, variants: [{ layers: [2_210_000, 5_200_000] }] },
};

export const echoserver: ImageFamily = {
  repository: 'registry.k8s.io/echoserver',
  program: 'echoserver',
  config: { cmd: ['/bin/echoserver'] },
  tags: { versions: '1.0..10 2.0..5', names: { latest: '1.10' }, exact: true, variants: [{ layers: [43_300_000] }] },
};

/** Source: hashicorp/http-echo, main.go and handlers.go. */
const runHttpEcho: Command = async (task) => {
  const text = flag(task, 'text', task.vars.get('ECHO_TEXT') ?? '');
  if (text === '') {
    await task.printError('Missing -text option or ECHO_TEXT env var!\n');
    return 127;
  }
  const address = flag(task, 'listen', ':5678');
  const port = Number(address.split(':').at(-1));
  const status = Number(flag(task, 'status-code', '200')) || 200;
  const stamp = (): string => formatTime(task.env.now()).slice(0, -1).replace('T', ' ').replaceAll('-', '/');
  await task.printError(`${stamp()} [INFO] server is listening on ${address}\n`);
  return serveUntilStopped(
    task,
    port,
    (exchange) => {
      const isHealth = exchange.request.path === '/health';
      exchange.respond(isHealth ? 200 : status, isHealth ? '{"status":"ok"}\n' : `${text}\n`, {
        'x-app-name': 'http-echo',
        'x-app-version': '1.0.0',
        date: formatHttpDate(task.env.now()),
        'content-type': 'text/plain; charset=utf-8',
      });
      if (isHealth) return;
      const { method, path, headers } = exchange.request;
      task.env.spawn(() =>
        task.print(
          `${stamp()} ${headers['host'] ?? ''} ${exchange.peer} "${method} ${path} HTTP/1.1" ${status} ${text.length + 1} "${headers['user-agent'] ?? ''}" 12.3µs\n`,
        ),
      );
    },
    () => task.printError(`${stamp()} [INFO] received interrupt, shutting down\n`),
  );
};

/** Source: the image's answer as the tutorials of minikube print it. */
const runEchoserver: Command = async (task) => {
  const port = 8080;
  return serveUntilStopped(
    task,
    port,
    (exchange) => {
      const { method, path, headers, body } = exchange.request;
      const shown = Object.entries(headers)
        .map(([name, value]) => `\t${name}=${value}\n`)
        .join('');
      const text = `\n\nHostname: ${task.context.hostname}\n\nPod Information:\n\t-no pod information available-\n\nServer values:\n\tserver_version=nginx: 1.13.3 - lua: 10008\n\nRequest Information:\n\tclient_address=${exchange.peer.split(':')[0]}\n\tmethod=${method}\n\treal path=${path}\n\tquery=${path.split('?')[1] ?? ''}\n\trequest_version=1.1\n\trequest_scheme=http\n\trequest_uri=http://${headers['host'] ?? ''}:8080${path}\n\nRequest Headers:\n${shown}\nRequest Body:\n${body === '' ? '\t-no body in request-' : body}\n\n`;
      exchange.respond(200, text, {
        date: formatHttpDate(task.env.now()),
        'content-type': 'text/plain',
        server: 'echoserver',
      });
      task.env.spawn(() =>
        task.print(
          `${exchange.peer.split(':')[0]} - - [${logTime(task.env.now())}] "${method} ${path} HTTP/1.1" 200 ${text.length} "-" "${headers['user-agent'] ?? '-'}"\n`,
        ),
      );
    },
    async () => {},
  );
};

export const HTTP_ECHO_COMMANDS: CommandTable = { '/http-echo': runHttpEcho };
export const ECHOSERVER_COMMANDS: CommandTable = { '/bin/echoserver': runEchoserver, echoserver: runEchoserver };
