import * as Tabs from '@radix-ui/react-tabs';
import type { ComponentProps, ReactNode } from 'react';
import { Tip } from './tip.tsx';

export interface Tab<T extends string> extends Omit<ComponentProps<typeof Tabs.Trigger>, 'value'> {
  readonly value: T;
}

interface Props<T extends string> {
  readonly label: string;
  readonly className: string | undefined;
  readonly tabs: readonly Tab<T>[];
  readonly chosen: T;
  readonly choose: (value: T) => void;
}

/** One stop of the Tab key. The arrows move among the tabs, and Enter or Space chooses one, because a panel may take the focus. */
export function TabList<T extends string>({ label, className, tabs, chosen, choose }: Props<T>): ReactNode {
  return (
    <Tabs.Root asChild value={chosen} activationMode="manual">
      <Tabs.List className={className} aria-label={label}>
        {tabs.map(({ title, ...tab }) => {
          // A click also reaches the chosen tab, and comes from screen readers too. The panels stand elsewhere and have no id.
          const trigger = (
            <Tabs.Trigger key={tab.value} {...tab} aria-controls={undefined} onClick={() => choose(tab.value)} />
          );
          if (title === undefined) return trigger;
          return (
            <Tip key={tab.value} text={title} shortcut={tab['aria-keyshortcuts']}>
              {trigger}
            </Tip>
          );
        })}
      </Tabs.List>
    </Tabs.Root>
  );
}
