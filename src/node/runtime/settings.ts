import { reportIgnored, type Settings } from '../../client/command-line/settings.ts';
import { formatMicroTime } from '../../lib/time.ts';
import type { Env } from '../../sim/env.ts';
import { CONFIG } from './cni.ts';

export const SETTINGS: Settings = {
  component: 'containerd',
  flags: `registry config=${CONFIG} log-level=info`,
  log: (env, level, text) =>
    env.print(
      `time="${formatMicroTime(env.now())}" level=${level === 'warn' ? 'warning' : level} msg=${JSON.stringify(text)}\n`,
      'stderr',
    ),
};

/** Lines of the configuration that have their effect, or that describe what the runtime always does. */
const SIMULATED = /^(?:version = [23]|conf_template = '[^']+'|SystemdCgroup = true|\w+ = (?:\[\]|''|""))$/;
/** A complete default configuration has hundreds of settings. */
const MAX_WARNINGS = 10;
const REGISTRY_HOSTS = '/etc/containerd/certs.d/';

/** Warns of the settings in containerd's files. */
export function reportConfiguration(env: Env): void {
  const lines = (env.disk.read(CONFIG) ?? '').split('\n').map((line) => line.trim().replace(/ ?= ?/, ' = '));
  const ignored = [
    ...lines
      .filter((line) => /^[^#[\]]/.test(line) && !SIMULATED.test(line))
      .map((line) => `"${line}" in its configuration file`),
    ...env.disk
      .list(REGISTRY_HOSTS)
      .filter((path) => path.endsWith('.toml'))
      .map((path) => `the file ${path}`),
  ];
  for (const setting of ignored.slice(0, MAX_WARNINGS)) reportIgnored(env, SETTINGS, setting);
  if (ignored.length > MAX_WARNINGS)
    reportIgnored(env, SETTINGS, `${ignored.length - MAX_WARNINGS} more settings`, 'Kubarium does not simulate them.');
}
