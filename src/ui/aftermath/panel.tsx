import { useEffect, useRef, useState, type ReactNode } from 'react';
import { AFTERMATH_SCOPE, aftermathTitle, waitText } from '../../explain/aftermath/summary.ts';
import type { Aftermath } from '../../observe/aftermath/types.ts';
import { Icon } from '../base/icons.tsx';
import { CommandButton } from '../commands/command-button.tsx';
import { TRY_EVERY_FAULT } from '../palette/surprises.ts';
import type { Run } from '../session/run.ts';
import { MAX_SKIP } from '../session/skip.ts';
import { useRun, useRunState, useTrace } from '../session/use-run.ts';
import { useVeil } from '../stores/guide.ts';
import { ask } from '../widgets/panes/ask.ts';
import { useFrame } from '../widgets/panes/frame-store.ts';
import { useIsPhone } from '../widgets/panes/phone.ts';
import css from './aftermath.module.css';
import { shownAftermath } from './current.ts';
import { OutcomeList } from './outcome-list.tsx';

/** Ticks between two looks at a running cluster. There are about ten ticks per second. */
const TICKS = 5;

/** The verdict on each workload, beside the map. Closed, it leaves a strip that opens it again. */
export function AftermathPanel(): ReactNode {
  const run = useRun();
  useTrace(({ ticks, status }) => (status.running ? Math.floor(ticks.any / TICKS) : `${ticks.any} ${status.now}`));
  useVeil();
  const aftermath = shownAftermath(run);
  const isSnapshot = useRunState((state) => state.isSnapshot);
  const isPhone = useIsPhone();
  const [choice, setChoice] = useState<boolean>();
  const isInspecting = useFrame().inspector.open;
  const explain = useExplain(run, isInspecting);
  if (aftermath === undefined) return null;
  // On a phone it covers the map, so it waits to be asked for.
  const isOpen = choice ?? !isPhone;
  const title = aftermathTitle(aftermath);
  return (
    <aside
      className={css.panel}
      aria-label={title}
      data-aftermath={isOpen ? 'open' : 'closed'}
      data-yields={isInspecting}
    >
      <h2>
        <button
          type="button"
          aria-expanded={isOpen}
          title={isOpen ? 'Close' : 'Open'}
          onClick={() => setChoice(!isOpen)}
        >
          {title}
          <Icon name={isOpen ? 'close' : 'down'} />
        </button>
      </h2>
      {(isOpen || isPhone) && <p className={css.scope}>{AFTERMATH_SCOPE}</p>}
      {isOpen && (
        <div className={css.body} tabIndex={-1}>
          {aftermath.settled ? (
            <OutcomeList aftermath={aftermath} explain={explain} />
          ) : (
            <Waits aftermath={aftermath} />
          )}
        </div>
      )}
      {isOpen && run.peers === undefined && isSnapshot && (
        <footer>
          <CommandButton command={TRY_EVERY_FAULT} className={css.button} />
        </footer>
      )}
    </aside>
  );
}

/** The inspector may take the panel's place, so the keyboard's focus goes there, and comes back when it closes. */
function useExplain(run: Run, isInspecting: boolean): (key: string, button: HTMLElement) => void {
  const asker = useRef<HTMLElement>(undefined);
  useEffect(() => {
    if (!isInspecting) {
      asker.current?.focus();
      asker.current = undefined;
    }
    if (asker.current === undefined) return undefined;
    let frame = requestAnimationFrame(function focusWhenLoaded() {
      const answer = document.querySelector<HTMLElement>('[data-panel="inspector"] [role="tabpanel"]');
      if (answer === null) frame = requestAnimationFrame(focusWhenLoaded);
      else answer.focus({ preventScroll: true });
    });
    return () => cancelAnimationFrame(frame);
  }, [isInspecting]);
  return (key, button) => {
    asker.current = button;
    ask(run, { kind: 'object', key });
  };
}

function Waits({ aftermath }: { readonly aftermath: Aftermath }): ReactNode {
  const run = useRun();
  const { now } = run.trace.getState().status;
  const { skipping, replaying } = useRunState((state) => state);
  return (
    <section className={css.waits}>
      <h3>No verdict yet</h3>
      <ul>
        {aftermath.waits.map((wait) => (
          <li key={wait.kind}>{waitText(wait, now)}</li>
        ))}
      </ul>
      {!replaying && (
        <button
          type="button"
          ref={passFocus}
          className={css.button}
          onClick={() => void (skipping ? run.playhead.stopSkip() : skipToVerdict(run))}
        >
          {skipping ? 'Stop skipping' : 'Skip to the verdict'}
        </button>
      )}
    </section>
  );
}

/** The verdicts replace the button, which would take the keyboard's focus with it. */
const passFocus = (button: HTMLButtonElement) => (): void => {
  if (document.activeElement === button) button.closest<HTMLElement>('[tabindex="-1"]')?.focus();
};

/** A skip ends at each notice, and there are many on the way. */
async function skipToVerdict(run: Run): Promise<void> {
  const now = (): number => run.trace.getState().status.now;
  const end = now() + 2 * MAX_SKIP;
  const isOver = (): boolean => shownAftermath(run)?.settled !== false || now() >= end;
  while (!isOver() && (await run.playhead.skip(undefined, isOver)));
}
