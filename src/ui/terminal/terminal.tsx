import '@xterm/xterm/css/xterm.css';
import { useEffect, useRef, type ReactNode } from 'react';
import { useTheme } from '../base/theme.ts';
import { useRun } from '../session/use-run.ts';
import { createScreen, type Screen } from './terminal-screen.ts';
import css from './terminal.module.css';

/** One terminal session. */
export function TerminalScreen({ session, front }: { readonly session: number; readonly front: boolean }): ReactNode {
  const run = useRun();
  const place = useRef<HTMLDivElement>(null);
  const screen = useRef<Screen>(undefined);
  const theme = useTheme();
  useEffect(() => {
    if (place.current === null) return undefined;
    const made = createScreen(run, place.current, session);
    screen.current = made;
    return () => made.dispose();
  }, [run, session]);
  useEffect(() => screen.current?.paint(), [theme]);
  useEffect(() => (front ? screen.current?.toFront() : undefined), [front]);
  return (
    <div translate="no" className={css.screen}>
      <div ref={place} className={css.inner} />
    </div>
  );
}
