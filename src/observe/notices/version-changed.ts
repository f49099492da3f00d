import { hostOf } from '../model/world.ts';
import { UPGRADED_COMPONENTS } from '../selectors/component-versions.ts';
import type { NoticeRule } from './notice.ts';

export const versionChanged: NoticeRule = {
  kind: 'version-changed',
  severity: 'note',
  label: 'version change',
  reads: ['version'],
  watch() {
    const versions = new Map<string, string>();
    return {
      record(event) {
        if (event.kind !== 'note' || event.note.type !== 'version') return undefined;
        const { program, version } = event.note;
        const name = UPGRADED_COMPONENTS.get(program);
        if (name === undefined) return undefined;
        const host = hostOf(event.source);
        const before = versions.get(`${host}/${program}`) ?? version;
        versions.set(`${host}/${program}`, version);
        if (before === version) return undefined;
        const text = `The ${name} on ${host} has restarted with ${version} in place of ${before}.`;
        return { subject: { kind: 'component', host, program }, text };
      },
    };
  },
};
