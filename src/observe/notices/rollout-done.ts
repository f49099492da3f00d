import { nameIn, PREFIX, readAs } from '../store/stored.ts';
import { isRolledOut, REVISION } from './deployments.ts';
import { aboutObject, type NoticeRule } from './notice.ts';

/** A later revision of a Deployment is complete. */
export const rolloutDone: NoticeRule = {
  kind: 'rollout-done',
  severity: 'note',
  label: 'rolled out',
  prefix: PREFIX.deployments,
  watch() {
    const done = new Map<string, string>();
    return {
      change({ key, after }) {
        if (after === undefined) done.delete(key);
        const deployment = readAs('deployments', after);
        const revision = deployment.metadata?.annotations?.[REVISION] ?? '1';
        if (revision === '1' || done.get(key) === revision || !isRolledOut(deployment)) return undefined;
        done.set(key, revision);
        return aboutObject(key, `${nameIn(key)} has rolled out revision ${revision}.`);
      },
    };
  },
};
