// Kong's ingress controller. It sends a configuration to each Kong. Models kong/kubernetes-ingress-controller.
import type { Ingress } from '../../../api/types.gen.ts';
import { inClusterClient } from '../../../client/component-client.ts';
import { formatTime } from '../../../lib/time.ts';
import type { ImageContent } from '../../../oci/catalogue.ts';
import { SECOND } from '../../../sim/env.ts';
import { warnOfMissing } from '../../../unix/commands/refuse.ts';
import type { Command, Task } from '../../../unix/task.ts';
import { BUSYBOX_COMMANDS } from '../../linux/busybox.ts';
import { ask } from '../../common/client.ts';
import { certificatesOf, watchCluster, type Cluster } from '../ingress/cluster.ts';
import { rulesOf, type Rule } from '../ingress/rules.ts';
import { noteServed } from '../ingress/served.ts';
import { publish } from '../ingress/status.ts';
import { componentEnv, flag, serveBeside, untilSignalled } from '../../common/server.ts';
import type { Configuration, Service } from './configuration.ts';

/** --proxy-sync-seconds */
const INTERVAL = 3 * SECOND;

/** A flag, or its variable: `--publish-service`, `CONTROLLER_PUBLISH_SERVICE`. */
function option(task: Task, name: string, fallback = ''): string {
  return flag(task, name, task.vars.get(`CONTROLLER_${name.toUpperCase().replaceAll('-', '_')}`) ?? fallback);
}

function isOwn({ metadata, spec }: Ingress, { classes }: Cluster, wanted: string): boolean {
  const named = metadata.annotations?.['kubernetes.io/ingress.class'] ?? spec.ingressClassName;
  const own = classes.find((each) => each.metadata.name === wanted)?.metadata.annotations;
  return named === undefined ? own?.['ingressclass.kubernetes.io/is-default-class'] === 'true' : named === wanted;
}

/** Models the translation of paths in internal/dataplane/translator. */
function pathsOf({ path, type }: Rule): readonly string[] {
  if (type === 'Exact') return [`~${path}$`];
  if (path.startsWith('/~')) return [path.slice(1)];
  const folder = path.replace(/\/$/, '');
  return type === 'Prefix' && folder !== '' ? [`${folder}/`, `~${folder}$`] : [path];
}

export function configurationOf(cluster: Cluster, own: readonly Ingress[]): Configuration {
  const rules = rulesOf(cluster, own).filter(({ servers }) => servers !== undefined);
  const services = rules.map((rule): Service => {
    const { host, ingress, port, service } = rule;
    const { namespace = '', name, annotations = {} } = ingress.metadata;
    const routeName = `${namespace}.${name}.${service}.${host}.${port}`;
    return {
      name: `${namespace}.${service}.${port}`,
      host: `${service}.${namespace}.${port}.svc`,
      port: 80,
      protocol: 'http',
      path: '/',
      routes: [
        {
          name: routeName,
          ...(host === '' ? {} : { hosts: [host] }),
          paths: pathsOf(rule),
          strip_path: annotations['konghq.com/strip-path'] === 'true',
          preserve_host: annotations['konghq.com/preserve-host'] !== 'false',
        },
      ],
    };
  });
  const upstreams = rules.map(({ servers = [] }, index) => ({
    name: services[index]?.host ?? '',
    targets: servers.map((target) => ({ target })),
  }));
  const certificates = Object.entries(certificatesOf(own, cluster)).map(([name, { certificate, key }]) => ({
    cert: certificate,
    key,
    snis: [{ name }],
  }));
  // Kong is not ready with an empty configuration.
  return { services, upstreams: upstreams.length > 0 ? upstreams : [{ name: 'kong' }], certificates };
}

export function ignoredAnnotations(own: readonly Ingress[]): readonly string[] {
  return own
    .flatMap(({ metadata }) => Object.keys(metadata.annotations ?? {}))
    .filter((name) => /^konghq\.com\/(?!strip-path$|preserve-host$|tags$)/.test(name));
}

/** The admin APIs: fixed ones, or the pods behind a Service. */
function adminsOf(task: Task, { service, endpoints }: Cluster): readonly string[] {
  const key = option(task, 'kong-admin-svc');
  const ports = service(key)?.spec.ports ?? [];
  if (key !== '') return ports.flatMap(({ name = '' }) => endpoints(key, name, true));
  return option(task, 'kong-admin-url', 'http://localhost:8001')
    .split(',')
    .map((url) => url.replace(/^https?:\/\//, '').replace(/\/.*$/, ''));
}

const controller: Command = async (task) => {
  const env = componentEnv(task);
  const client = inClusterClient(env, { userAgent: 'kong-ingress-controller' });
  let [admins, wanted]: [readonly string[], string] = [[], ''];
  serveBeside(task, 10254, ({ request, respond }) =>
    /^\/(?:healthz|readyz)$/.test(request.path) ? respond(200, 'ok') : respond(404, '404 page not found\n'),
  );
  /** The hash that each Kong had after the last change. A restarted Kong has another one. */
  const hashes = new Map<string, string>();
  const sync = async (): Promise<void> => {
    for (const address of wanted === '' ? [] : admins) {
      const [host = '', port = '8001'] = address.split(':');
      const hash = await hashOf(task, host, port);
      if (hash === undefined || hash === hashes.get(address)) continue;
      const answer = await ask(task, host, port, { method: 'POST', path: '/config?check_hash=1', body: wanted });
      if ('failure' in answer || answer.status >= 300) continue;
      hashes.set(address, (await hashOf(task, host, port)) ?? '');
      const about = `{"url": "https://${address}", "v": 0}`;
      await task.printError(`${formatTime(env.now())}\tinfo\tSuccessfully synced configuration to Kong\t${about}\n`);
    }
  };
  const warned = new Set<string>();
  env.spawn(() =>
    watchCluster(env, client, (cluster) => {
      const own = cluster.ingresses.filter((each) => isOwn(each, cluster, option(task, 'ingress-class', 'kong')));
      const text = JSON.stringify({ _format_version: '3.0', ...configurationOf(cluster, own) });
      for (const name of ignoredAnnotations(own)) {
        if (!warned.has(name)) env.spawn(() => warnOfMissing(task, `the annotation ${name}`));
        warned.add(name);
      }
      if (text !== wanted) hashes.clear();
      [admins, wanted] = [adminsOf(task, cluster), text];
      noteServed(env, own);
      env.spawn(() => publish(client, option(task, 'publish-service'), own));
    }),
  );
  env.spawn(async () => {
    for (;;) {
      await sync();
      await task.sleep(INTERVAL);
    }
  });
  return untilSignalled(task);
};

async function hashOf(task: Task, host: string, port: string): Promise<string | undefined> {
  const answer = await ask(task, host, port, { method: 'GET', path: '/status' });
  return 'failure' in answer ? undefined : /"configuration_hash":"(\w+)"/.exec(answer.body)?.[1];
}

export const content: ImageContent = { commands: { ...BUSYBOX_COMMANDS, '/manager': controller } };
