import { expect } from 'vitest';
import { Cluster, DEFAULT_EPOCH } from '../../cluster/cluster.ts';
import type { Topology } from '../../cluster/topology.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';
import { createModel, foldEvent } from '../../ui/stores/trace-store.ts';
import { freshAt, headlineOf } from './index.ts';
import { restOf, sentences, type Headline } from './headline.ts';

/** Two lines of the bar in a window of 1024 px. */
const MAX_LENGTH = 190;

/** A cluster with the page's model of it. */
export class Watched {
  readonly model = createModel();
  /** Also gets every record. */
  listener: ((events: readonly TraceEvent[]) => void) | undefined;
  readonly cluster: Cluster;

  constructor(topology: Partial<Topology>) {
    const onTrace = (events: readonly TraceEvent[]): void => {
      events.forEach((event) => foldEvent(this.model, event));
      this.listener?.(events);
    };
    this.cluster = new Cluster({ topology, onTrace });
  }

  static async boot(topology: Partial<Topology>): Promise<Watched> {
    const watched = new Watched(topology);
    await watched.until(/^All is well/, 120);
    await watched.cluster.runFor(5 * SECOND);
    return watched;
  }

  get headline(): Headline {
    const { world, history } = this.model;
    return headlineOf({ world, history, now: this.cluster.now, epoch: DEFAULT_EPOCH, fresh: freshAt(1) });
  }

  get text(): string {
    const { headline } = this;
    return sentences(headline.says, restOf(headline, this.cluster.now));
  }

  async type(...lines: readonly string[]): Promise<void> {
    for (const line of lines) expect(await this.cluster.type(line), line).not.toMatch(/error|\^C/i);
  }

  async apply(...objects: readonly object[]): Promise<void> {
    await this.cluster.save('test.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }));
    await this.type('kubectl apply -f test.json');
  }

  /** Runs until the sentence matches, for so many seconds at most. */
  async until(pattern: RegExp, seconds = 30): Promise<Headline> {
    const told = new Set<string>();
    for (
      const end = this.cluster.now + seconds * SECOND;
      this.cluster.now < end;
      await this.cluster.runFor(SECOND / 4)
    ) {
      const { text } = this;
      expect(text.length, text).toBeLessThanOrEqual(MAX_LENGTH);
      if (pattern.test(text)) return this.headline;
      told.add(text.replace(/\d+/g, 'N'));
    }
    throw new Error(`no headline matches ${pattern}:\n${[...told].join('\n')}`);
  }

  /** Runs until a fact holds. It must come at this time, within the margin. */
  async comes({ at, margin }: { readonly at: Micros; readonly margin: Micros }, holds: () => boolean): Promise<void> {
    const { cluster } = this;
    while (!holds() && cluster.now <= at + margin) await cluster.runFor(SECOND / 4);
    expect(Math.abs(cluster.now - at), this.text).toBeLessThanOrEqual(margin);
  }
}

/** A pod's spec with one container. `tolerates`: seconds on an unreachable node. */
export function podSpec(container: object, more: object = {}, tolerates?: number): object {
  const toleration = { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute' };
  return {
    containers: [{ name: 'main', image: 'nginx', ...container }],
    terminationGracePeriodSeconds: 1,
    ...(tolerates === undefined ? {} : { tolerations: [{ ...toleration, tolerationSeconds: tolerates }] }),
    ...more,
  };
}

export function workload(kind: string, name: string, pod: object, more: object = {}): object {
  const labels = { app: name };
  const selector = kind === 'Job' ? {} : { selector: { matchLabels: labels } };
  const spec = { ...selector, template: { metadata: { labels }, spec: pod }, ...more };
  return { apiVersion: kind === 'Job' ? 'batch/v1' : 'apps/v1', kind, metadata: { name }, spec };
}
