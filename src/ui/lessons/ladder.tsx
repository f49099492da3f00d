import { useEffect, useEffectEvent, useRef, useState, type ReactNode } from 'react';
import type { ShownGoal } from '../../course/goals.ts';
import { useRun } from '../session/use-run.ts';
import { askForDiagnosis, hideDiagnosis, useGuide } from '../stores/guide.ts';
import { useScreen } from '../widgets/panes/frame-store.ts';
import { useIsPhone } from '../widgets/panes/phone.ts';
import { GoalMark } from './goal-list.tsx';
import css from './lesson.module.css';
import { LessonText } from './lesson-text.tsx';
import { Button } from './parts.tsx';
import { withoutMarkdown } from './without-markdown.ts';

/** Goals that must all hold at once. The first unmet one shows its symptom, and keeps the answer behind Hint. */
export function Ladder({ goals, onHint }: { readonly goals: readonly ShownGoal[]; onHint?(): void }): ReactNode {
  const { view } = useRun();
  const [hints, setHints] = useState<readonly string[]>([]);
  const hasTray = useGuide((guide) => guide.tray !== undefined);
  const isTrayHidden = useIsPhone() && hasTray;
  const element = useRef<HTMLLIElement>(null);
  const current = goals.find(({ mark }) => mark !== 'met');
  const title = current?.words;
  // A note can quote a changing log line, so it is spoken only when the goal or the symptom's hint changes.
  const announce = useEffectEvent(() => {
    if (current !== undefined) view.getState().say(`Next goal: ${title}. ${withoutMarkdown(current.note)}`);
  });
  useEffect(() => announce(), [view, title, current?.hint]);
  useEffect(() => {
    useGuide.setState({ hasNews: useScreen.getState().tab !== 'lesson' });
    // The goal grows with its hint, and on a phone it can be behind another tab.
    const observer = new ResizeObserver(() => element.current?.scrollIntoView({ block: 'nearest' }));
    if (element.current !== null) observer.observe(element.current);
    return () => observer.disconnect();
  }, [view, title]);
  useEffect(() => (hasTray ? hideDiagnosis : undefined), [hasTray, title, current?.hint]);
  const showTray = (): void => {
    view.getState().select(undefined);
    useScreen.setState({ tab: 'cluster' });
  };
  const showHint = (hint: string): void => {
    setHints([...hints, hint]);
    element.current?.focus();
    view.getState().say(`Hint: ${withoutMarkdown(hint)}`);
    // The hint and the diagnosis give the same answer, so together they count once.
    const { veil, hasAsked } = useGuide.getState();
    if (veil === 'symptoms') askForDiagnosis();
    else if (!hasTray || !hasAsked) onHint?.();
  };
  return (
    <section className={`${css.goals} ${css.ladder}`} aria-label="goals">
      <ul>
        {goals.map(({ line, mark, words, note, hint }) => (
          <li
            key={line}
            data-mark={mark}
            {...(line === current?.line && { ref: element, tabIndex: -1, 'aria-current': 'step' })}
          >
            <GoalMark mark={mark} />
            <LessonText text={words} />
            <div className={css.instead}>
              {note !== '' && <LessonText text={note} />}
              {hint !== undefined && !hints.includes(hint) && <Button onClick={() => showHint(hint)}>Hint</Button>}
              {hint !== undefined && hints.includes(hint) && (
                <div className={css.hint} role="note" aria-label="hint">
                  <LessonText text={hint} />
                </div>
              )}
              {hint !== undefined && isTrayHidden && <Button onClick={showTray}>Add a part</Button>}
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}
