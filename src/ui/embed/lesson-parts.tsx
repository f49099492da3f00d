import type { ReactNode } from 'react';
import { Pane } from '../frame/dock/pane.tsx';
import { usePageCommands } from '../frame/page-commands.ts';
import { Toolbar } from '../frame/toolbar.tsx';
import { LessonPanel } from '../lessons/lesson-panel.tsx';
import css from './embed.module.css';

/** A learner must act, so a lesson brings the faults, their keys and the terminal. */
export function LessonParts(): ReactNode {
  usePageCommands();
  return (
    <>
      <LessonPanel />
      <Toolbar />
      <div className={css.terminal}>
        <Pane area="terminal" hasEditor hasRecords />
      </div>
    </>
  );
}
