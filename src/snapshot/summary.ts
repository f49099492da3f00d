// Words what a snapshot contains, for the page and the command line.
import type { DescribedMachine, Snapshot, SnapshotNote } from '../contracts/snapshot.ts';
import { counted, listed } from '../observe/selectors/words.ts';

export interface Summary {
  /** One sentence. */
  readonly loaded: string;
  readonly sections: readonly { readonly title: string; readonly notes: readonly string[] }[];
}

const TITLES: Readonly<Record<SnapshotNote['kind'], string>> = {
  broken: 'Already unhealthy',
  missing: 'Missing from the snapshot',
  'not-simulated': 'Not simulated',
  skipped: 'Skipped',
};
const COUNTED = ['Pod', 'Deployment', 'StatefulSet', 'DaemonSet', 'PodDisruptionBudget', 'PersistentVolume'];
const ALWAYS =
  'This simulates scheduling, not your programs. Nothing runs in the Pods, so every new Pod becomes Ready, and no node is added or replaced.';

export function summarize(machines: readonly DescribedMachine[], { objects, notes }: Snapshot): Summary {
  const zones = new Set(machines.flatMap(({ zone }) => zone ?? [])).size;
  const parts = [
    counted(machines.length, 'Node') + (zones > 0 ? ` in ${counted(zones, 'zone')}` : ''),
    ...COUNTED.flatMap((kind) => {
      const count = objects.filter((object) => object['kind'] === kind).length;
      return count > 0 || kind === 'Pod' ? counted(count, kind) : [];
    }),
  ];
  const all = [{ kind: 'not-simulated', text: ALWAYS }, ...notes];
  return {
    loaded: `Loaded ${listed(parts, Infinity)}.`,
    sections: Object.entries(TITLES)
      .map(([kind, title]) => ({ title, notes: all.filter((note) => note.kind === kind).map(({ text }) => text) }))
      .filter((section) => section.notes.length > 0),
  };
}

export function summaryText({ loaded, sections }: Summary): string {
  const lines = sections.flatMap(({ title, notes }) => ['', `${title}:`, ...notes.map((note) => `- ${note}`)]);
  return [loaded, ...lines, ''].join('\n');
}
