import type { ReactNode } from 'react';
import { useRun } from '../session/use-run.ts';
import css from './terminal.module.css';

const KEYS: readonly (readonly [label: string, keys: string, name?: string])[] = [
  ['Tab', '\t'],
  ['Ctrl-C', '\x03'],
  ['←', '\x1b[D', 'Left'],
  ['↑', '\x1b[A', 'Up'],
  ['↓', '\x1b[B', 'Down'],
  ['→', '\x1b[C', 'Right'],
  ['-', '-'],
  ['|', '|'],
];

/** The keys that the keyboard of a touch screen lacks or hides. */
export function TouchKeys(): ReactNode {
  const { terminals } = useRun();
  return (
    <div translate="no" className={css.touchKeys} role="group" aria-label="keys">
      {KEYS.map(([label, keys, name]) => (
        <button
          key={label}
          type="button"
          aria-label={name}
          // The terminal keeps the focus, so the keyboard stays open.
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => terminals.press(keys)}
        >
          {label}
        </button>
      ))}
    </div>
  );
}
