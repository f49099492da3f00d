import { useLayoutEffect, useRef, type ReactNode } from 'react';
import { CommandButton } from '../commands/command-button.tsx';
import { opens } from '../commands/registry.ts';
import { useGuide } from '../stores/guide.ts';
import css from '../widgets/app.module.css';
import { useScreen } from '../widgets/panes/frame-store.ts';
import { TabList } from '../widgets/tab-list.tsx';

export function PhoneTabs(): ReactNode {
  const tab = useScreen((screen) => screen.tab);
  const hasNews = useGuide((guide) => guide.isOpen && guide.hasNews === true) && tab !== 'lesson';
  const nav = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    // A button that leads to another tab disappears with its own, and would take the keyboard's focus with it.
    if (document.activeElement?.checkVisibility() === false)
      nav.current?.querySelector<HTMLElement>('[aria-selected="true"]')?.focus({ preventScroll: true });
  }, [tab]);
  return (
    <nav ref={nav} className={css.phoneTabs} aria-label="parts of the page">
      <TabList
        label="parts"
        className={undefined}
        tabs={[
          { value: 'cluster', children: 'Cluster' },
          { value: 'lesson', children: <>Lesson {hasNews && <small>updated</small>}</> },
          { value: 'terminal', children: 'Terminal' },
          { value: 'browser', children: 'Browser' },
        ]}
        chosen={tab}
        choose={(next) => {
          if (next === 'lesson') useGuide.setState({ hasNews: false });
          useScreen.setState({ tab: next });
        }}
      />
    </nav>
  );
}

const TAKE_COURSE = opens('Take the course', 'lessons');

/** The tab Lesson without a lesson. */
export function NoLesson(): ReactNode {
  return (
    <section className={css.noLesson} aria-label="no lesson">
      <p>No lesson is open.</p>
      <CommandButton command={TAKE_COURSE} className={`${css.button} ${css.main}`} />
    </section>
  );
}
