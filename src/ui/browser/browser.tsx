import type { ReactNode } from 'react';
import css from './browser.module.css';

export function Browser(): ReactNode {
  return <aside className={css.browser} aria-label="browser" />;
}
