import type { Node } from '../../api/types.gen.ts';
import { conditionOf } from '../../api/conditions.ts';
import { formatTaint } from '../../api/taints.ts';
import { parseDuration } from '../../lib/duration.ts';
import type { JsonObject } from '../../lib/json.ts';
import { parseTime } from '../../lib/time.ts';
import { MINUTE, SECOND } from '../../sim/env.ts';
import { Cluster, DEFAULT_EPOCH, readyNodes } from '../../cluster/cluster.ts';
import type { GodView } from '../../observe/god-view.ts';
import { InvariantChecks } from '../../observe/invariants/index.ts';
import { parseClaim } from '../../observe/queries/expression.ts';
import { Facts } from '../../observe/queries/facts.ts';
import { parseTopology } from '../../cluster/topology.ts';

/**
 * A cluster that a transcript drives. Commands: `boot SEED [epoch="2026-03-29T00:58:00Z"] [cloud=true …]` with the start of virtual time and parts of the topology, `kubectl …`, `ssh …`, `docker …` and others (on the laptop), `save FILE` (with the
 * following lines), `fault …`, `run 60s`, `wait CONDITION … within 90s`, `visit …` (with a URL alone, it prints the
 * page's title), `node NAME` (its Ready condition and taints), `notices` (those since the last such command) and
 * `invariants`.
 */
export class Scenario {
  #cluster: Cluster | undefined;
  readonly #checks = new InvariantChecks();
  readonly #facts = new Facts();

  async run(command: string, words: readonly string[], input: string): Promise<string> {
    if (command === 'boot') return this.#boot(words);
    const cluster = this.#cluster;
    if (cluster === undefined) throw new Error('boot comes first');
    switch (command) {
      case 'kubectl':
      case 'ssh':
      case 'etcdctl':
      case 'curl':
      case 'for':
      case 'grep':
      case 'docker':
      case 'kubectx':
      case 'kubens':
      case 'yq':
      case 'export':
      case 'minikube':
      case 'cloud':
      case 'scp':
      case 'sh':
        return cluster.type([command, ...words].join(' '), 5 * MINUTE);
      case 'save':
        await cluster.save(words[0] ?? '', `${input}\n`);
        return '';
      case 'fault':
        cluster.fault(words.join(' '));
        return '';
      case 'run':
        await cluster.runFor(parseDuration(words[0] ?? ''));
        return '';
      case 'wait':
        return this.#wait(cluster, words);
      case 'visit':
        return words.length === 1
          ? visitText(await cluster.visit(words[0] ?? ''))
          : cluster.type([command, ...words].join(' '));
      case 'node':
        return nodeText(cluster.view.get<Node>(`/registry/minions/${words[0] ?? ''}`));
      case 'notices':
        return (
          this.#facts.notices
            .splice(0)
            .map(({ severity, kind, text }) => `${severity} ${kind}: ${text}`)
            .join('\n') || 'none'
        );
      case 'invariants':
        return this.#checks.violations.map(({ invariant, text }) => `${invariant}: ${text}`).join('\n') || 'all hold';
      default:
        throw new Error(`unknown command ${command}`);
    }
  }

  async #boot([seed = '1', ...choices]: readonly string[]): Promise<string> {
    const { epoch, ...parts } = Object.fromEntries(
      choices.map((choice) => choice.split('=')).map(([name, value = '']) => [name, JSON.parse(value)]),
    ) as JsonObject;
    this.#cluster = new Cluster({
      seed: Number(seed),
      topology: parseTopology(parts),
      epoch: parseTime(String(epoch)) ?? DEFAULT_EPOCH,
      onTrace: (events) => {
        this.#checks.see(events);
        for (const event of events) this.#facts.see(event);
      },
    });
    const ready = await this.#cluster.boot();
    // The load balancer finishes its first checks before the first command.
    await this.#cluster.runFor(5 * SECOND);
    return ready ? readyNodes(this.#cluster.view).join(' ') : 'not every node became Ready';
  }

  async #wait(cluster: Cluster, words: readonly string[]): Promise<string> {
    const within = words.indexOf('within');
    if (within < 0) throw new Error('usage: wait CONDITION within 60s');
    const holds = parseClaim(words.slice(0, within).join(' '));
    const from = cluster.now;
    let checked = -1;
    const hasCome = (): boolean => {
      if (this.#facts.version === checked) return false;
      checked = this.#facts.version;
      return holds(this.#facts, from);
    };
    const came = await cluster.runUntil(hasCome, parseDuration(words[within + 1] ?? ''));
    return came ? `after ${Math.round((cluster.now - from) / SECOND)} s` : 'did not come';
  }
}

function visitText(visit: GodView['visits'][number] | undefined): string {
  if (visit === undefined) return 'no answer';
  if (visit.status === undefined) return visit.error ?? '';
  return `${visit.status} ${/<title>(.*?)<\/title>/.exec(visit.body ?? '')?.[1] ?? ''}`.trimEnd();
}

function nodeText(node: Node | undefined): string {
  if (node === undefined) return 'no such node';
  const ready = conditionOf(node.status?.conditions, 'Ready');
  const taints = (node.spec.taints ?? []).map(formatTaint);
  return [`Ready=${ready?.status ?? ''} ${ready?.reason ?? ''}: ${ready?.message ?? ''}`, ...taints].join('\n');
}
