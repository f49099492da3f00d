import { useEffect, useRef, useState, type ReactNode } from 'react';
import { AFTERMATH_SCOPE, aftermathTitle, waitText } from '../../explain/aftermath/summary.ts';
import type { Aftermath } from '../../observe/aftermath/types.ts';
import { Icon } from '../base/icons.tsx';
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
      {isOpen && <p className={css.scope}>{AFTERMATH_SCOPE}</p>}
      {isOpen && (
        <div className={css.body}>
          {aftermath.settled ? (
            <OutcomeList aftermath={aftermath} explain={explain} />
          ) : (
            <Waits aftermath={aftermath} />
          )}
        </div>
      )}
    </aside>
  );
}

/** The inspector may take the panel's place, so the keyboard's focus goes there, and comes back when it closes. */
function useExplain(run: Run, isInspecting: boolean): (key: string, button: HTMLElement) => void {
  const asker = useRef<HTMLElement>(undefined);
  useEffect(() => {
    if (isInspecting) return;
    asker.current?.focus();
    asker.current = undefined;
  }, [isInspecting]);
  return (key, button) => {
    asker.current = button;
    ask(run, { kind: 'object', key });
    requestAnimationFrame(() =>
      document.querySelector<HTMLElement>('[data-panel="inspector"] [role="tabpanel"]')?.focus(),
    );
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
          className={css.button}
          onClick={() => void (skipping ? run.playhead.stopSkip() : skipToVerdict(run))}
        >
          {skipping ? 'Stop skipping' : 'Skip to the verdict'}
        </button>
      )}
    </section>
  );
}

/** A skip ends at each notice, and there are many on the way. */
async function skipToVerdict(run: Run): Promise<void> {
  const now = (): number => run.trace.getState().status.now;
  const end = now() + 2 * MAX_SKIP;
  const isOver = (): boolean => shownAftermath(run)?.settled !== false || now() >= end;
  while (!isOver() && (await run.playhead.skip(undefined, isOver)));
}
