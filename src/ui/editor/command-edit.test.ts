import { expect, it } from 'vitest';
import type { Run } from '../session/run.ts';
import type { OpenEdit } from '../session/terminals.ts';
import { answerEdit } from './command-edit.ts';

it.each([true, false])(
  'hides the draft from a file that reopens early, and restores it unless accepted: %s',
  async (isAccepted) => {
    const drafts = new Map([['/a', 'old']]);
    const run = {
      work: { state: { getState: () => ({ drafts }) }, setDraft: drafts.set.bind(drafts) },
      control: { answer: async () => isAccepted },
      terminals: { closeEdit: () => undefined },
    };
    const answering = answerEdit(run as unknown as Run, { path: '/a', text: '' } as OpenEdit, 'old');
    expect(drafts.get('/a')).toBeUndefined();
    await answering;
    expect(drafts.get('/a')).toBe(isAccepted ? undefined : 'old');
  },
);
