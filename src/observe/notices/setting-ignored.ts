import type { NoticeRule } from './notice.ts';

export const settingIgnored: NoticeRule = {
  kind: 'setting-ignored',
  severity: 'warning',
  label: 'no effect',
  reads: ['setting.ignored'],
  watch: () => ({
    record(event) {
      if (event.kind !== 'note' || event.note.type !== 'setting.ignored') return undefined;
      const { component, text } = event.note;
      return { subject: { kind: 'component', host: event.source.split('/')[0] ?? '', program: component }, text };
    },
  }),
};
