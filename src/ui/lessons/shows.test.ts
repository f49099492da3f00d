import { expect, it } from 'vitest';
import type { Judge } from '../../course/judge.ts';
import type { Run } from '../session/run.ts';
import { createViewStore } from '../stores/view-store.ts';
import { applyShow } from './shows.ts';

it('opens a file in the editor, and closes the editor again', () => {
  const view = createViewStore();
  const show = (editor: string) => applyShow({ view } as Run, {} as Judge, { kind: 'show', line: 1, editor });
  show('shop.yaml');
  expect(view.getState()).toMatchObject({ edited: true, left: { kind: 'editor', file: 'shop.yaml' } });
  show('off');
  expect(view.getState()).toMatchObject({ edited: false, left: { kind: 'terminal' } });
});
