import { headerName } from '../../lib/http-text.ts';
import type { ImageContent } from '../../oci/catalogue.ts';
import { SECOND } from '../../sim/env.ts';
import { distributionFiles } from '../../unix/distribution.ts';
import type { Command } from '../../unix/task.ts';
import { DEBIAN_COMMANDS } from '../linux/busybox.ts';
import { flag } from '../common/server.ts';
import { standInPage } from '../stand-in/page.ts';
import { SHELL_TOOLS } from '../stand-in/program.ts';
import { errorPage } from './error-pages.ts';
import { html, json, portFrom, serviceImage, webService, type Page, type ServiceSpec, type Visit } from './service.ts';

// Small images of tutorials. Each comment names the source of the answers.

/** Source: docker-library/hello-world. */
const HELLO = `
Hello from Docker!
This message shows that your installation appears to be working correctly.

To generate this message, Docker took the following steps:
 1. The Docker client contacted the Docker daemon.
 2. The Docker daemon pulled the "hello-world" image from the Docker Hub.
    (amd64)
 3. The Docker daemon created a new container from that image which runs the
    executable that produces the output you are currently reading.
 4. The Docker daemon streamed that output to the Docker client, which sent it
    to your terminal.

To try something more ambitious, you can run an Ubuntu container with:
 $ docker run -it ubuntu bash

Share images, automate workflows, and more with a free Docker ID:
 https://hub.docker.com/

For more examples and ideas, visit:
 https://docs.docker.com/get-started/

`;

const hello: Command = async (task) => {
  await task.print(HELLO);
  return 0;
};

const WHALE = `
    \\
     \\
      \\
                    ##        .
              ## ## ##       ==
           ## ## ## ##      ===
       /""\""\""\""\""\""\""___/ ===
  ~~~ {~~ ~~~~ ~~~ ~~~~ ~~ ~ /  ===- ~~~
       \\______ o          __/
        \\    \\        __/
          \\____\\______/
`;

/** Source: docker/whalesay, docker.cow. The published image has an earlier drawing. */
const whalesay: Command = async (task) => {
  const text = task.argv.slice(1).join(' ');
  const line = (edge: string): string => ` ${edge.repeat(text.length + 2)} \n`;
  await task.print(`${line('_')}< ${text} >\n${line('-').trimEnd()}${WHALE}`);
  return 0;
};

/** Source: luksa/kubernetes-in-action, Chapter02/kubia, Chapter04/kubia-unhealthy and Chapter09/v2. */
const kubia =
  (healthyRequests: number): Command =>
  (task) => {
    const { version, hostname } = task.context;
    let requests = 0;
    const answer = (): Page | string => {
      if (++requests > healthyRequests) return { status: 500, text: "I'm not well. Please restart me!" };
      return version === 'v2' ? `This is v2 running in pod ${hostname}\n` : `You've hit ${hostname}\n`;
    };
    return webService({
      port: 8080,
      ready: () => ['Kubia server starting...'],
      log: ({ peer }) => `Received request from ::ffff:${peer.replace(/:\d+$/, '')}`,
      routes: { '*': answer },
    })(task);
  };

/** The image states the cost of its requests. Source: index.php in the walkthrough of the HorizontalPodAutoscaler. */
const phpApache: ServiceSpec = {
  port: 80,
  ready: () => ['AH00163: Apache/2.4.10 (Debian) PHP/5.6.14 configured -- resuming normal operations'],
  routes: { '*': 'OK!' },
};

/** Forwards requests to the host in their URL. Source: the handler of elazarl/goproxy for other requests. */
const goproxy: ServiceSpec = {
  port: 8080,
  routes: {
    '*': async (visit) => {
      const type = 'text/plain; charset=utf-8';
      const [, host, path = ''] = /^http:\/\/([^/]+)(.*)$/.exec(visit.path) ?? [];
      if (host !== undefined) return { type, text: await visit.call(host, path) };
      return { type, text: 'This is a proxy server. Does not respond to non-proxy requests.\n', status: 500 };
    },
  },
};

/** Source: kubernetes/kubernetes, html/data.json in test/images/kitten and test/images/nautilus. */
function updateDemo(image: string): ImageContent {
  const data = `${JSON.stringify({ image }, null, 2)}\n`;
  const service: ServiceSpec = {
    port: 80,
    routes: {
      '/data.json': () => ({ type: 'application/json', text: data }),
      '/': ({ task, headers }) =>
        standInPage(task, 'Kubarium has only /data.json of this image. This page is a stand-in.', headers),
    },
  };
  return {
    ...serviceImage('/test-webserver', service),
    files: { ...distributionFiles('alpine', '3.22.2'), '/data.json': data },
  };
}

/** Source: the task "Connect a Frontend to a Backend Using Services" and its frontend-nginx.conf. */
const helloBackend: ServiceSpec = { port: 80, routes: { '*': () => json({ message: 'Hello' }) } };
const helloFrontend: ServiceSpec = {
  port: 80,
  failed: () => html('502 Bad Gateway', '<center><h1>502 Bad Gateway</h1></center>', 502),
  routes: { '*': async (visit) => ({ type: 'application/json', text: await visit.call('hello', visit.path) }) },
};

const COLORS: ReadonlyMap<string, string> = new Map([
  ['red', '#e74c3c'],
  ['green', '#16a085'],
  ['blue', '#2980b9'],
  ['blue2', '#30336b'],
  ['pink', '#be2edd'],
  ['darkblue', '#130f40'],
]);

/** Source: mmumshad/simple-webapp-color, app.py and templates/hello.html, and its later version with `--color`. */
const webappColor: Command = async (task) => {
  const names = [...COLORS.keys()];
  const chosen = flag(task, 'color', task.vars.get('APP_COLOR') || (names[task.env.random.below(names.length)] ?? ''));
  const code = COLORS.get(chosen);
  if (code === undefined) {
    await task.print(`Color not supported. Received '${chosen}' expected one of ${names.join(',')}\n`);
    return 1;
  }
  const text = `<!doctype html>\n<title>Hello from Flask</title>\n<body style="background: ${code};">\n<h1>Hello from ${task.context.hostname}!</h1>\n</body>\n`;
  return webService({ port: 8080, routes: { '/': () => ({ type: 'text/html; charset=utf-8', text }) } })(task);
};

/** Source: jmalloc/echo-server, cmd/echo-server/main.go. minikube publishes it as kicbase/echo-server. */
const echoServer: ServiceSpec = {
  port: portFrom('PORT', 8080),
  ready: (_, port) => [`Echo server listening on port ${port}.`],
  log: ({ peer, method, target }) => `${peer} | ${method} ${target}`,
  routes: {
    '*': ({ task, method, target, body, headers: { host = '', ...others } }) => {
      const lines = Object.entries(others).map(([name, value]) => `${headerName(name)}: ${value}\n`);
      const request = `${method} ${target} HTTP/1.1\n\nHost: ${host}\n${lines.sort().join('')}`;
      return `Request served by ${task.context.hostname}\n\n${request}${body === '' ? '' : `\n${body}`}`;
    },
  },
};

/** Source: istio/istio, samples/helloworld/src/app.py. */
const helloworld: ServiceSpec = {
  port: 5000,
  routes: {
    '/hello': ({ task }) => `Hello version: ${task.vars.get('SERVICE_VERSION')}, instance: ${task.context.hostname}\n`,
    '/health': 'Helloworld is healthy',
  },
};

/** It is healthy for ten seconds. Source: kubernetes/kubernetes, test/images/agnhost/liveness/server.go. */
function liveness({ task }: Visit): Page | string {
  const age = task.env.uptime() - task.startedAt;
  return age > 10 * SECOND ? { status: 500, text: `error: ${age / SECOND}` } : 'ok';
}

/** Source: kubernetes/ingress-gce, cmd/404-server/server.go. */
const defaultBackend: ServiceSpec = {
  port: (task) => Number(flag(task, 'port', '8080')),
  routes: { '/healthz': 'ok', '*': () => ({ status: 404, text: 'default backend - 404' }) },
};

export const services: Readonly<Record<string, ImageContent>> = {
  defaultbackend: serviceImage('/server', defaultBackend, SHELL_TOOLS),
  'echo-server': serviceImage('/bin/echo-server', echoServer, SHELL_TOOLS),
  'error-pages': serviceImage(
    '/custom-error-pages /nginx-errors',
    { port: 8080, routes: { '/healthz': '', '*': errorPage } },
    SHELL_TOOLS,
  ),
  goproxy: serviceImage('/goproxy', goproxy),
  'hello-backend': serviceImage('/usr/bin/hello-go', helloBackend),
  'hello-frontend': serviceImage('nginx', helloFrontend, DEBIAN_COMMANDS),
  'hello-world': serviceImage('/hello', hello),
  helloworld: serviceImage('python gunicorn', helloworld, SHELL_TOOLS),
  'hpa-example': serviceImage('apache2-foreground', phpApache, DEBIAN_COMMANDS),
  kitten: updateDemo('kitten.jpg'),
  kubia: serviceImage('node', kubia(Infinity), DEBIAN_COMMANDS),
  'kubia-unhealthy': serviceImage('node', kubia(5), DEBIAN_COMMANDS),
  liveness: serviceImage('/server', { port: 8080, routes: { '/healthz': liveness } }, SHELL_TOOLS),
  nautilus: updateDemo('nautilus.jpg'),
  'webapp-color': serviceImage('python python3', webappColor, SHELL_TOOLS),
  whalesay: serviceImage('cowsay /usr/games/cowsay', whalesay, DEBIAN_COMMANDS),
};
