// The proxy HAProxy with its own configuration file.
import type { ImageContent } from '../../../oci/catalogue.ts';
import type { Exchange } from '../../../sim/net/http.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../../linux/busybox.ts';
import { ask } from '../../common/client.ts';
import { openPorts } from '../ingress/ports.ts';
import { Turns } from '../ingress/rules.ts';
import { fakeCertificate } from '../ingress-nginx/certificate.ts';
import { missingInterface } from '../../apps/service.ts';
import { entrypoint, untilSignalled } from '../../common/server.ts';
import { backendFor, readConfiguration, type Section } from './configuration.ts';

const UNAVAILABLE =
  '<html><body><h1>503 Service Unavailable</h1>\nNo server is available to handle this request.\n</body></html>\n';

/** Asks the servers in turn until one answers. TCP proxies pass requests on unchanged, as far as these servers notice. */
async function pass(
  task: Task,
  exchange: Exchange,
  section: Section,
  sections: ReadonlyMap<string, Section>,
  turns: Turns,
): Promise<void> {
  const { request, respond } = exchange;
  const [path = '/'] = request.path.split('?');
  if (path === section.monitor) return respond(200, '<html><body><h1>200 OK</h1>\nService ready.\n</body></html>\n');
  if (section.stats !== undefined && request.path.startsWith(section.stats))
    return respond(200, missingInterface('Statistics Report for HAProxy').text, { 'content-type': 'text/html' });
  const client = exchange.peer.slice(0, exchange.peer.lastIndexOf(':'));
  const host = (request.headers['host'] ?? '').replace(/:\d+$/, '');
  const name = backendFor(section, { ...request, path, host, client });
  const servers = sections.get(name)?.servers ?? [];
  for (let tries = 0; tries < servers.length; tries++) {
    const [server = '', port = '80'] = (turns.next(name, servers) ?? '').split(':');
    const answer = await ask(task, server, port, request);
    if (!('failure' in answer)) return respond(answer.status, answer.body, answer.headers);
  }
  return respond(503, UNAVAILABLE, { 'cache-control': 'no-cache', 'content-type': 'text/html' });
}

const haproxy: Command = async (task) => {
  if (task.argv.includes('-v') || task.argv.includes('-vv')) {
    await task.print(`HAProxy version ${task.context.version ?? ''} - https://haproxy.org/\n`);
    return 0;
  }
  const given = task.argv[task.argv.indexOf('-f') + 1] ?? '';
  const path = task.path(given);
  if (task.fs.kind(path) === undefined) {
    await task.printError(
      `[ALERT]    (1) : Cannot open configuration file/directory ${given} : No such file or directory\n`,
    );
    return 1;
  }
  const files = task.fs.kind(path) === 'directory' ? task.fs.list(path).map((name) => `${path}/${name}`) : [path];
  const sections = readConfiguration(files.map((file) => task.fs.read(file)).join('\n'));
  if (task.argv.includes('-c')) {
    await task.print('Configuration file is valid\n');
    return 0;
  }
  const turns = new Turns();
  const fallback = fakeCertificate(task.env, { name: 'localhost', host: 'localhost' });
  const ports = [...sections.values()].flatMap((section) => section.ports.map((port) => ({ ...port, section })));
  openPorts(task, ports, fallback, (exchange, { section }) => pass(task, exchange, section, sections, turns));
  await task.printError('[NOTICE]   (1) : New worker (8) forked\n[NOTICE]   (1) : Loading success.\n');
  return untilSignalled(task);
};

export const content: ImageContent = {
  commands: {
    ...DEBIAN_COMMANDS,
    'docker-entrypoint.sh': entrypoint('haproxy'),
    '/usr/local/sbin/haproxy': haproxy,
    haproxy,
  },
};
