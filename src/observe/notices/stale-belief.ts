import { SECOND, type Micros } from '../../sim/env.ts';
import { PREFIX } from '../store/stored.ts';
import type { NoticeRule } from './notice.ts';

const MAX_LAG = 10 * SECOND;

/** A program that watches all pods runs on, but has missed a write of a pod for ten seconds. */
export const staleBelief: NoticeRule = {
  kind: 'stale-belief',
  severity: 'chat',
  label: 'stale',
  quiet: Infinity,
  reads: ['belief', 'process', 'host'],
  watch({ changed }) {
    const believers = new Map<string, { seen: number; behindSince?: Micros | undefined; isTold?: boolean }>();
    return {
      record(event) {
        if (event.kind === 'process' && event.state === 'exited') believers.delete(event.process);
        if (event.kind === 'host' && event.state === 'off')
          for (const id of believers.keys()) if (id.startsWith(`${event.host}/`)) believers.delete(id);
        if (event.kind !== 'note') return undefined;
        const { note } = event;
        if (note.type === 'belief' && note.resource === 'pods' && note.filter === undefined)
          believers.set(note.component, { seen: Number(note.resourceVersion) });
        return undefined;
      },
      tick(now) {
        const newest = changed.get(PREFIX.pods) ?? 0;
        for (const [id, believer] of believers) {
          if (believer.seen >= newest || believer.isTold === true) continue;
          believer.behindSince ??= now;
          if (now - believer.behindSince < MAX_LAG) continue;
          believer.isTold = true;
          const host = id.split('/')[0] ?? '';
          const text = `A program on ${host} has missed changes of pods for ${MAX_LAG / SECOND} s.`;
          return { subject: { kind: 'machine', host }, text, topic: `${host} ${believer.behindSince}` };
        }
        return undefined;
      },
    };
  },
};
