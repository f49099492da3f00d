import { escapeHtml } from '../../lib/html-text.ts';
import { metricsText } from '../../lib/metrics-text.ts';
import type { ImageContent } from '../../oci/catalogue.ts';
import { SECOND } from '../../sim/env.ts';
import type { Command } from '../../unix/task.ts';
import { BUSYBOX_COMMANDS } from '../linux/busybox.ts';
import { ask } from '../common/client.ts';
import { CURL_COMMANDS } from '../../unix/commands/network.ts';
import { flag, serveBeside } from '../common/server.ts';
import { html, isFromBrowser, json, serviceImage, webService, type Page, type ServiceSpec } from './service.ts';

/** Stefan Prodan's demo of a well-behaved service. Source: stefanprodan/podinfo, pkg/api/http/server.go and cmd/podinfo/main.go. */
const podinfo: Command = (task) => {
  const version = task.context.version ?? '';
  let ready = true;
  const answers = new Map<string, number>();
  const metrics = (): string =>
    metricsText([
      {
        name: 'http_requests_total',
        help: 'The total number of HTTP requests.',
        type: 'counter',
        samples: [...answers].map(([status, value]) => ({ labels: { status }, value })),
      },
    ]);
  const log = (message: string, port: number): string =>
    JSON.stringify({ level: 'info', caller: 'podinfo/main.go:153', msg: message, version, port: String(port) });
  const backend = flag(task, 'backend-url', task.vars.get('PODINFO_BACKEND_URL') ?? '');
  const about = () => ({
    hostname: task.context.hostname,
    version,
    revision: '',
    color: flag(task, 'ui-color', task.vars.get('PODINFO_UI_COLOR') ?? '#34577c'),
    logo: 'https://raw.githubusercontent.com/stefanprodan/podinfo/gh-pages/cuddle_clap.gif',
    message: flag(task, 'ui-message', task.vars.get('PODINFO_UI_MESSAGE') ?? `greetings from podinfo v${version}`),
    goos: 'linux',
    goarch: 'amd64',
  });
  const spec: ServiceSpec = {
    // A Service with this name sets PODINFO_PORT to its own address.
    port: Number(flag(task, 'port', /^\d+$/.exec(task.vars.get('PODINFO_PORT') ?? '')?.[0] ?? '9898')),
    ready: (_, port) => [log('Starting podinfo', port), log('Starting HTTP Server.', port)],
    routes: {
      '/': (visit) => (isFromBrowser(visit) ? homePage(about()) : json(about())),
      '/api/info': () => json(about()),
      '/delay/': async (visit) => {
        const seconds = Number(visit.path.split('/')[2] ?? 0);
        await visit.task.sleep(seconds * SECOND);
        return json({ delay: seconds });
      },
      '/echo': async (visit) => ({
        status: 202,
        text:
          backend === ''
            ? visit.body
            : await visit.call(backend.replace(/^https?:\/\//, '').split('/')[0] ?? '', '/echo', visit.body),
      }),
      '/env': () => json([...task.vars].map(([name, value]) => `${name}=${value}`)),
      '/headers': (visit) => json(visit.headers),
      '/healthz': () => json({ status: 'OK' }),
      '/metrics': metrics,
      '/panic': () => {
        task.env.exit(255);
        return '';
      },
      '/readyz': () => (ready ? json({ status: 'OK' }) : json({ status: 'NOT OK' }, 503)),
      '/readyz/disable': () => {
        ready = false;
        return { status: 202, text: 'OK' };
      },
      '/readyz/enable': () => {
        ready = true;
        return { status: 202, text: 'OK' };
      },
      '/status/': (visit) => {
        const status = Number(visit.path.split('/')[2] ?? 200);
        return json({ status }, status);
      },
      '/version': () => json({ version, commit: '' }),
    },
    answered: (status) => answers.set(String(status), (answers.get(String(status)) ?? 0) + 1),
  };
  for (const name of ['port-metrics', 'grpc-port']) {
    const port = Number(flag(task, name, '0'));
    const answer = name === 'grpc-port' ? (): string => '{"status":"SERVING"}' : metrics;
    if (port > 0) serveBeside(task, port, (exchange) => exchange.respond(200, answer()));
  }
  return webService(spec)(task);
};

function homePage({ hostname, color, message }: Readonly<Record<'hostname' | 'color' | 'message', string>>): Page {
  return html(
    hostname,
    `<main style="position: fixed; inset: 0; padding: 2em 1em; text-align: center; color: white; background: ${escapeHtml(color)}">
<h1>${escapeHtml(message)}</h1>
<p>Served by <b>${escapeHtml(hostname)}</b></p>
<p><small>This is Kubarium's model of podinfo's page.</small></p>
</main>`,
  );
}

/** `podcli check http localhost:9898/healthz`: the image's own probe. */
const podcli: Command = async (task) => {
  const [, , kind, target = ''] = task.argv;
  const [, host = '', port = '80', path = '/'] = /^(?:https?:\/\/)?([^:/]+)(?::(\d+))?(\/.*)?$/.exec(target) ?? [];
  const answer = await ask(task, host, port, { method: 'GET', path }, 5 * SECOND);
  const failed =
    'failure' in answer ? answer.text : answer.status >= 400 && kind === 'http' ? `status ${answer.status}` : undefined;
  await task.print(
    `{"level":"info","msg":"check ${failed === undefined ? 'succeed' : 'failed'}","address":"${target}"${failed === undefined ? '' : `,"error":"${failed}"`}}\n`,
  );
  return failed === undefined ? 0 : 1;
};

export const services: Readonly<Record<string, ImageContent>> = {
  podinfo: serviceImage('podinfo /home/app/podinfo', podinfo, { ...BUSYBOX_COMMANDS, ...CURL_COMMANDS, podcli }),
};
