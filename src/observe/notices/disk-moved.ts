import type { NoticeRule } from './notice.ts';

export const diskMoved: NoticeRule = {
  kind: 'disk-moved',
  severity: 'note',
  label: 'disk moved',
  reads: ['disk'],
  watch() {
    const places = new Map<string, string>();
    return {
      record(event) {
        if (event.kind !== 'note' || event.note.type !== 'disk') return undefined;
        // A snapshot's disks are attached from the start, so their first note is a detachment.
        const { disk, machine } = event.note;
        const before = places.get(disk) ?? machine;
        places.set(disk, machine);
        if (before === machine) return undefined;
        return {
          subject: { kind: 'machine', host: machine },
          text: `A disk was detached from ${before} and attached to ${machine}.`,
        };
      },
    };
  },
};
