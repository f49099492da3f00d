// The cluster's name server. Models CoreDNS 1.13.
import { coreDnsBanner } from '../../client/builds.ts';
import { lateRegexpOf, loadRegexps } from '../../lib/late-regexp.ts';
import { sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { checked } from '../../client/command-line/checked.ts';
import { inClusterClient } from '../../client/component-client.ts';
import { createInformers } from '../../client/informers.ts';
import { DurationError, formatDuration, parseDuration } from '../../lib/duration.ts';
import { argvOf, parseFlags } from '../../lib/flags.ts';
import { LimitError } from '../../lib/limits.ts';
import { compareStrings } from '../../lib/order.ts';
import type { Regexp } from '../../lib/regexp.ts';
import type { DnsAnswer } from '../../sim/net/dns.ts';
import { serveDns } from '../../sim/net/dns-server.ts';
import { withRequestQueue } from '../../sim/net/request-queue.ts';
import { SECOND, type Env, type Micros } from '../../sim/env.ts';
import { CorefileError, isInZone, parseCorefile, reloadText, type FindFiles, type ServerBlock } from './corefile.ts';
import { Metrics } from './metrics.ts';
import type { Handler, Next, Question, Setup } from './plugin.ts';
import { BUILT_IN, PLUGINS } from './plugins/index.ts';
import { reportIgnoredParts, SETTINGS } from './settings.ts';

/** The plugin `reload` looks for a new Corefile after this time. The jitter makes it a little longer or shorter. */
const RELOAD = 30 * SECOND;
const JITTER = 15 * SECOND;
const QUERY_COST = { cpu: 110, memory: 5 * 1024 };
const REFUSED: Next = async () => ({ code: 'REFUSED', records: [] });

/** Loads the library of regular expressions first, if the Corefile may need it. The usual Corefile does not. */
function withRegexps(env: Env, path: string, then: () => void): void {
  if (!/\b(?:import|rewrite|template)\b/.test(env.disk.read(path) ?? '')) return then();
  env.spawn(async () => {
    await loadRegexps(env);
    then();
  });
}

function regexp(plugin: string, text: string): Regexp {
  const compiled = lateRegexpOf(text);
  if (compiled === undefined) throw new CorefileError(`plugin/${plugin}: could not parse regex: ${text}`);
  return compiled;
}

export const coredns = checked(SETTINGS, (env) => {
  const path = parseFlags(argvOf(env.args)).get('conf');
  const file = path ?? 'Corefile';
  if (path === undefined || env.disk.read(path) !== undefined)
    return withRegexps(env, file, () => serve(withRequestQueue(env, QUERY_COST), file));
  env.print(`loading Caddyfile via flag: open ${path}: no such file or directory\n`, 'stderr');
  env.exit(1);
});

function serve(env: Env, path: string): void {
  const informers = createInformers(env, inClusterClient(env, { userAgent: 'coredns' }));
  const find = (pattern: string): ReturnType<FindFiles> => filesOf(env, path, pattern);
  const metrics = new Metrics();
  const load = (text: string): Instance => prepare(env, parseCorefile(text, find, path), informers, metrics);
  const say = (text: string): void => env.print(`${text}\n`);
  let running: Instance;
  try {
    running = load(env.disk.read(path) ?? '');
  } catch (error) {
    if (!(error instanceof CorefileError)) throw error;
    env.print(`${error.message}\n`, 'stderr');
    return env.exit(1);
  }
  running.servers.forEach(say);
  running.start();
  informers.start();
  env.print(coreDnsBanner(env.args['version']));
  env.onSignal(() => {
    say('[INFO] SIGTERM: Shutting down servers then terminating');
    if (running.lameDuck === 0) return env.exit(0);
    say(`[INFO] plugin/health: Going into lameduck mode for ${formatDuration(running.lameDuck)}`);
    env.after(running.lameDuck, () => env.exit(0));
  });

  /** The last Corefile that it has tried. A wrong one is tried once. */
  let tried = running.checksum;
  /** Models plugin/reload and caddy's Restart. If the new Corefile has a mistake, the present servers go on. */
  function check(): void {
    const text = env.disk.read(path) ?? '';
    if (text === '') return;
    let checksum: string;
    try {
      checksum = checksumOf(parseCorefile(text, find, path));
    } catch (error) {
      if (!(error instanceof CorefileError)) throw error;
      return say(`[WARNING] plugin/reload: Corefile parse failed: ${error.message}`);
    }
    if (checksum === tried) return;
    tried = checksum;
    say('[INFO] Reloading');
    try {
      const next = load(text);
      running.stop();
      running = next;
    } catch (error) {
      if (!(error instanceof CorefileError)) throw error;
      const { message } = error;
      metrics.add('reload_failed_total', {});
      say(`[ERROR] Restart failed: ${message}`);
      return say(
        `[ERROR] plugin/reload: Corefile changed but reload failed: starting with listener file descriptors: ${message}`,
      );
    }
    running.start();
    say('[INFO] Reloading complete');
  }
  function watch(): void {
    env.after(running.interval ?? RELOAD, () =>
      withRegexps(env, path, () => {
        check();
        watch();
      }),
    );
  }
  if (running.interval !== undefined) watch();
}

/** `/etc/coredns/custom/*.server`: only the name of a file may contain an asterisk. Other paths begin at the Corefile's folder. */
function filesOf({ disk }: Env, corefile: string, pattern: string): ReturnType<FindFiles> {
  const path = pattern.startsWith('/') ? pattern : `${corefile.slice(0, corefile.lastIndexOf('/') + 1)}${pattern}`;
  const folder = path.slice(0, path.lastIndexOf('/') + 1);
  const [start = '', end] = path.slice(folder.length).split('*');
  // The kubelet keeps the files of a ConfigMap in a hidden folder and links to them.
  const names = new Set(disk.list(folder).map((file) => file.slice(file.lastIndexOf('/') + 1)));
  return [...names]
    .filter((name) => (end === undefined ? name === start : name.startsWith(start) && name.endsWith(end)))
    .sort(compareStrings)
    .flatMap((name) => {
      const text = disk.read(`${folder}${name}`);
      return text === undefined ? [] : [[`${folder}${name}`, text] as const];
    });
}

interface Instance {
  /** The servers as the start prints them: `.:53`. */
  readonly servers: readonly string[];
  readonly checksum: string;
  /** The time between two looks at the Corefile. Undefined: it does not look. */
  readonly interval: Micros | undefined;
  /** The server still answers for this time after the order to stop, while its clients learn that it is gone. */
  readonly lameDuck: Micros;
  start(): void;
  stop(): void;
}

const checksumOf = (blocks: readonly ServerBlock[]): string => bytesToHex(sha512(utf8ToBytes(reloadText(blocks))));

/** Throws CorefileError if a plugin does not accept its part. Until `start`, the present servers can go on. */
function prepare(
  env: Env,
  blocks: readonly ServerBlock[],
  informers: ReturnType<typeof createInformers>,
  metrics: Metrics,
): Instance {
  const starts: (() => void)[] = [];
  const stops: (() => void)[] = [];
  const listeners = new Map<string, { readonly block: ServerBlock; readonly answer: Next }[]>();
  const names: string[] = [];
  for (const block of blocks) {
    const events = {
      onStart: (start: () => void) => starts.push(start),
      onStop: (stop: () => void) => stops.push(stop),
    };
    const answer = chainOf(env, block, informers, metrics, events);
    const bound = block.directives.find(({ name }) => name === 'bind')?.args ?? [];
    for (const ip of bound.length === 0 ? ['0.0.0.0'] : bound) {
      const address = `${ip}:${block.port}`;
      listeners.set(address, [...(listeners.get(address) ?? []), { block, answer }]);
      for (const zone of block.zones) names.push(`${zone}:${block.port}${bound.length === 0 ? '' : ` on ${ip}`}`);
    }
  }
  for (const [address, servers] of listeners) {
    // The server with the longest zone answers.
    const ask: Next = async (question) => {
      const zones = servers.flatMap(({ block, answer }) => block.zones.map((zone) => ({ zone, answer })));
      const fitting = zones.filter(({ zone }) => isInZone(question.name, zone));
      const [best] = fitting.sort((a, b) => b.zone.length - a.zone.length);
      try {
        return await (best?.answer ?? REFUSED)(question);
      } catch (error) {
        if (!(error instanceof LimitError)) throw error;
        env.print(`[ERROR] ${question.name} ${question.type}: ${error.message}\n`);
        return { code: 'SERVFAIL', records: [] };
      }
    };
    starts.push(() => {
      const stop = serveDns(env, address, (query, from, over) =>
        ask({ ...query, name: query.name.toLowerCase().replace(/\.?$/, '.'), from, over }),
      );
      stops.push(stop);
    });
  }
  starts.push(() => reportIgnoredParts(env, blocks));
  const checksum = checksumOf(blocks);
  const interval = intervalOf(env, blocks);
  if (interval !== undefined)
    starts.push(() => env.print(`[INFO] plugin/reload: Running configuration SHA512 = ${checksum}\n`));
  return {
    servers: names,
    checksum,
    interval,
    lameDuck: lameDuckOf(blocks),
    start: () => starts.forEach((start) => start()),
    stop: () => stops.forEach((stop) => stop()),
  };
}

function intervalOf({ random }: Env, blocks: readonly ServerBlock[]): Micros | undefined {
  const reload = blocks.flatMap(({ directives }) => directives).find(({ name }) => name === 'reload');
  if (reload === undefined) return undefined;
  const [interval = RELOAD, jitter = JITTER] = reload.args.map((text) => {
    try {
      return parseDuration(text);
    } catch (error) {
      if (!(error instanceof DurationError)) throw error;
      throw new CorefileError(`plugin/reload: ${error.message}`);
    }
  });
  const demand = (name: string, value: Micros, least: Micros): void => {
    if (value < least)
      throw new CorefileError(`plugin/reload: ${name} value must be greater or equal to ${formatDuration(least)}`);
  };
  demand('interval', interval, 2 * SECOND);
  demand('jitter', jitter, SECOND);
  const most = Math.min(jitter, Math.floor(interval / 2));
  return interval + random.below(most) - Math.floor(most / 2);
}

function lameDuckOf(blocks: readonly ServerBlock[]): Micros {
  const options = blocks.flatMap(({ directives }) =>
    directives.flatMap(({ name, block }) => (name === 'health' ? block : [])),
  );
  const value = options.find(([name]) => name === 'lameduck')?.[1];
  return value === undefined ? 0 : parseDuration(value);
}

/** Joins a server's plugins in their fixed order. */
function chainOf(
  env: Env,
  server: ServerBlock,
  informers: ReturnType<typeof createInformers>,
  metrics: Metrics,
  events: Pick<Setup, 'onStart' | 'onStop'>,
): Next {
  const known = new Set([...BUILT_IN, ...PLUGINS.map(({ name }) => name)]);
  const unknown = server.directives.find(({ name }) => !known.has(name));
  if (unknown !== undefined)
    throw new CorefileError(`${unknown.position}Error during parsing: Unknown directive '${unknown.name}'`);
  let first: Next = REFUSED;
  const ask = (question: Question): Promise<DnsAnswer> => first(question);
  const log = (text: string): void => env.print(`${text}\n`);
  const handlers = PLUGINS.flatMap((plugin) =>
    server.directives
      .filter(({ name }) => name === plugin.name)
      .map((directive): Handler | undefined =>
        plugin.setUp({
          env,
          directive,
          server,
          informers,
          metrics,
          log,
          ask,
          regexp: (text) => regexp(plugin.name, text),
          ...events,
        }),
      ),
  ).filter((handler) => handler !== undefined);
  first = handlers.reduceRight<Next>((next, handler) => (question) => handler(question, next), REFUSED);
  return first;
}
