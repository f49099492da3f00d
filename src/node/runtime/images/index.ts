import type { Env } from '../../../sim/env.ts';
import { sh } from '../../../unix/shell/late.ts';
import type { CommandTable } from '../../../unix/task.ts';
import { jq } from '../../../unix/commands/jq/late.ts';
import {
  CURL_COMMANDS,
  DNS_COMMANDS,
  LINUX_NETWORK_COMMANDS,
  NETWORK_COMMANDS,
} from '../../../unix/commands/network.ts';
import { APPLETS } from './applets.ts';
import { ALPINE_COMMANDS, BUSYBOX_COMMANDS, DEBIAN_COMMANDS } from './busybox.ts';
import { CRASH_COMMANDS } from './crash.ts';
import { ECHOSERVER_COMMANDS, HTTP_ECHO_COMMANDS } from './echo-servers.ts';
import { BOOTCAMP_COMMANDS, SAMPLE_COMMANDS } from './google-samples.ts';
import { NONEWPRIVS_COMMANDS } from './nonewprivs.ts';
import { PAUSE_COMMANDS } from './pause.ts';
import { PERL_COMMANDS } from './perl.ts';
import { STRESS_COMMANDS } from './stress.ts';
import { VISH_STRESS_COMMANDS } from './vish-stress.ts';
import { entrypoint } from './server.ts';
import { WHOAMI_COMMANDS } from './whoami.ts';

/** An image's executables and files. */
export interface ImageContent {
  readonly commands: CommandTable;
  readonly files?: Readonly<Record<string, string>>;
  /** The user of its server in /etc/passwd: `mysql:999`. */
  readonly account?: string;
  /** Commands that start a stand-in instead of a program. */
  readonly standIns?: readonly string[];
}

/** Contents by program name, as in ImageFamily. Control-plane programs have their own workers. */
const CONTENTS: Readonly<Record<string, ImageContent>> = {
  alpine: { commands: ALPINE_COMMANDS },
  bash: { commands: { ...BUSYBOX_COMMANDS, bash: sh, 'docker-entrypoint.sh': entrypoint('bash') } },
  bootcamp: { commands: { ...DEBIAN_COMMANDS, ...BOOTCAMP_COMMANDS } },
  busybox: { commands: { ...BUSYBOX_COMMANDS, ...APPLETS } },
  crash: { commands: CRASH_COMMANDS },
  curl: { commands: { ...BUSYBOX_COMMANDS, ...CURL_COMMANDS, '/entrypoint.sh': entrypoint('curl') } },
  debian: { commands: DEBIAN_COMMANDS },
  dnsutils: { commands: { ...DEBIAN_COMMANDS, ...NETWORK_COMMANDS, ...LINUX_NETWORK_COMMANDS, ...DNS_COMMANDS, jq } },
  echoserver: { commands: { ...DEBIAN_COMMANDS, ...ECHOSERVER_COMMANDS } },
  'google-samples': { commands: { ...DEBIAN_COMMANDS, ...SAMPLE_COMMANDS } },
  'http-echo': { commands: HTTP_ECHO_COMMANDS },
  nonewprivs: { commands: NONEWPRIVS_COMMANDS },
  pause: { commands: PAUSE_COMMANDS },
  perl: { commands: { ...DEBIAN_COMMANDS, ...PERL_COMMANDS } },
  scratch: { commands: {} },
  stress: { commands: { ...BUSYBOX_COMMANDS, ...STRESS_COMMANDS } },
  'vish-stress': { commands: VISH_STRESS_COMMANDS },
  whoami: { commands: WHOAMI_COMMANDS },
};

type Services = Promise<{ readonly services: Readonly<Record<string, ImageContent>> }>;

/** Files of applications. A program `bookinfo/details` is the service `details` in `bookinfo`. */
const APPS: Readonly<Record<string, () => Services>> = {
  bookinfo: () => import('./apps/bookinfo.ts'),
  boutique: () => import('./apps/boutique.ts'),
  cassandra: () => import('./apps/cassandra.ts'),
  components: () => import('./components/tools.ts'),
  'data-services': () => import('./data-services/program.ts'),
  demos: () => import('./apps/demos.ts'),
  emojivoto: () => import('./apps/emojivoto.ts'),
  guestbook: () => import('./apps/guestbook.ts'),
  languages: () => import('./apps/languages.ts'),
  myboot: () => import('./apps/myboot.ts'),
  podinfo: () => import('./apps/podinfo.ts'),
  'sock-shop': () => import('./apps/sock-shop.ts'),
  stars: () => import('./apps/stars.ts'),
  voting: () => import('./apps/voting.ts'),
  wordpress: () => import('./apps/wordpress.ts'),
  zookeeper: () => import('./apps/zookeeper.ts'),
};

function serviceOf(program: string): (() => Promise<{ readonly content: ImageContent }>) | undefined {
  const app = workerProgram(program);
  const name = program.slice(app.length + 1);
  const load = APPS[app];
  return load && (async () => ({ content: (await load()).services[name] ?? { commands: {} } }));
}

/** Modules of large or rare contents. They load when a machine starts the first container. */
const LATE: Readonly<Record<string, () => Promise<{ readonly content: ImageContent }>>> = {
  agnhost: () => import('./agnhost/content.ts'),
  alertmanager: () => import('./prometheus/alertmanager.ts'),
  caddy: () => import('./caddy/program.ts'),
  cockroach: () => import('./cockroach/program.ts'),
  'config-reload': () => import('./config-reload.ts'),
  contour: () => import('./envoy/contour.ts'),
  custom: () => import('./custom/program.ts'),
  envoy: () => import('./envoy/envoy.ts'),
  exporters: () => import('./prometheus/exporters.ts'),
  filebeat: () => import('./log-agents/filebeat.ts'),
  'fluent-bit': () => import('./log-agents/fluent-bit.ts'),
  fluentd: () => import('./log-agents/fluentd.ts'),
  grafana: () => import('./grafana/grafana.ts'),
  haproxy: () => import('./haproxy/proxy.ts'),
  'haproxy-ingress': () => import('./haproxy/controller.ts'),
  httpd: () => import('./httpd-server.ts'),
  'ingress-nginx': () => import('./ingress-nginx/controller.ts'),
  'k8s-sidecar': () => import('./k8s-sidecar.ts'),
  kibana: () => import('./kibana.ts'),
  kong: () => import('./kong/kong.ts'),
  'kong-controller': () => import('./kong/controller.ts'),
  'kube-state-metrics': () => import('./prometheus/kube-state-metrics.ts'),
  kubectl: () => import('./kubectl.ts'),
  'kubectl-only': async () => ({ content: (await import('./kubectl.ts')).bare }),
  mariadb: async () => ({ content: (await import('./sql/mysql.ts')).mariadb }),
  memcached: () => import('./memcached.ts'),
  mongo: () => import('./mongo/mongo.ts'),
  mysql: async () => ({ content: (await import('./sql/mysql.ts')).mysql }),
  'nfs-server': () => import('./nfs-server.ts'),
  nginx: () => import('./nginx/program.ts'),
  'node-exporter': () => import('./prometheus/node-exporter.ts'),
  packages: async () => ({ content: await (await import('./packages.ts')).everyPackage() }),
  postgres: () => import('./sql/postgres.ts'),
  prometheus: () => import('./prometheus/prometheus.ts'),
  'prometheus-adapter': () => import('./prometheus/adapter.ts'),
  'proportional-autoscaler': () => import('./proportional-autoscaler/autoscaler.ts'),
  provisioner: () => import('./provisioner/program.ts'),
  rabbitmq: () => import('./rabbitmq/rabbitmq.ts'),
  redis: () => import('./redis/redis.ts'),
  'stand-in': () => import('./stand-in/program.ts'),
  toolbox: () => import('./toolbox.ts'),
  traefik: () => import('./traefik/traefik.ts'),
  vault: () => import('./vault/server.ts'),
  xtrabackup: () => import('./sql/xtrabackup.ts'),
};

export const PROGRAMS: readonly string[] = [CONTENTS, LATE, APPS].flatMap(Object.keys).sort();

/** The name in PROGRAMS: all services of an application share one. */
export const workerProgram = (program: string): string => program.split('/')[0] ?? '';

/** Calls `start` with a program's content, at once or after loading it. Neither takes virtual time. */
export function withContent(env: Env, program: string, start: (content: ImageContent) => void): void {
  const known = CONTENTS[program];
  const late = LATE[program] ?? serviceOf(program);
  if (known !== undefined) start(known);
  else if (late !== undefined) env.spawn(async () => start((await env.load(late)).content));
}

export async function contentOf(env: Pick<Env, 'load'>, program: string): Promise<ImageContent | undefined> {
  const late = LATE[program] ?? serviceOf(program);
  return late === undefined ? CONTENTS[program] : (await env.load(late)).content;
}
