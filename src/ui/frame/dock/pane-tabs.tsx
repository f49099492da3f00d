import type { ReactNode } from 'react';
import { Icon } from '../../base/icons.tsx';
import { CommandButton } from '../../commands/command-button.tsx';
import { CommandMenu } from '../../commands/command-menu.tsx';
import { useIsFirstScreen } from '../../examples/opening.ts';
import { FollowButton } from '../../follow/follow.tsx';
import { useTrace, useView } from '../../session/use-run.ts';
import type { RightTab, ViewState } from '../../stores/view-store.ts';
import { TerminalStatus } from '../../terminal/terminal-status.tsx';
import css from '../../widgets/panes/dock.module.css';
import { useScreen } from '../../widgets/panes/frame-store.ts';
import { TabList } from '../../widgets/tab-list.tsx';
import {
  ENLARGE_RECORDS,
  ENLARGE_TERMINAL,
  FILES,
  NEW_TERMINAL,
  OPEN_EDITOR,
  SHOW_RECORDS,
  SPLIT,
} from './dock-commands.ts';
import { leaveByEscape } from './leave-by-escape.ts';

export type Front = 'terminal' | 'editor' | 'records';

export interface PaneProps {
  /** Its area of the dock, and its first content. */
  readonly area: Front;
  readonly hasEditor: boolean;
  readonly hasRecords: boolean;
  /** The pane is shown without the rest of the page, so it offers nothing that leads there. */
  readonly isPlain?: boolean;
}

/** These records always have a tab. The menu has the others. */
const MAIN_RECORDS: readonly RightTab[] = ['etcd', 'events', 'dashboard'];
const MORE_RECORDS: readonly RightTab[] = ['messages', 'internet', 'invariants'];

export function PaneTabs(props: PaneProps & { readonly front: Front }): ReactNode {
  const { area, hasEditor, hasRecords, isPlain, front } = props;
  const { sessions, session, right, edited, large, largeLeft, set } = useTabs();
  const hasTerminals = area === 'terminal';
  const isFirstScreen = useIsFirstScreen();
  const isWork = useScreen((screen) => screen.isWork);
  const tab = (value: string, children: ReactNode, change: Partial<ViewState>) => ({ value, children, change });
  const tabs = [
    ...(hasTerminals ? sessions : []).map((one) =>
      tab(String(one), `Terminal ${one}`, { left: { kind: 'terminal', session: one } }),
    ),
    ...(hasEditor && hasTerminals ? [tab('editor', 'Editor', { left: { kind: 'editor' } })] : []),
    ...(hasRecords ? [...new Set([...MAIN_RECORDS, right])] : []).map((one) =>
      tab(one, SHOW_RECORDS[one].label, { right: one }),
    ),
  ];
  const isLarge = front === 'records' ? large : largeLeft;
  const commands = [
    hasRecords ? MORE_RECORDS.map((one) => SHOW_RECORDS[one]) : [],
    hasTerminals ? [NEW_TERMINAL, FILES] : [],
    hasTerminals && hasRecords && !hasEditor && !edited ? [OPEN_EDITOR, SPLIT] : [],
    isLarge ? [] : [front === 'records' ? ENLARGE_RECORDS : ENLARGE_TERMINAL],
  ];
  return (
    // The editor keeps Shift+Tab for itself, so its buttons are a pane of their own.
    <div
      className={css.tabs}
      {...(front === 'editor' && { 'data-pane': true, role: 'group', 'aria-label': 'editor buttons' })}
    >
      {area !== 'editor' && (
        <>
          <TabList
            label={hasTerminals ? 'terminals' : 'records'}
            className={css.tablist}
            tabs={tabs.map(({ value, children }) => ({ value, children }))}
            chosen={{ terminal: String(session), editor: 'editor', records: right }[front]}
            choose={(value) => set(tabs.find((one) => one.value === value)?.change ?? {})}
          />
          <CommandMenu
            label={hasRecords ? 'More panels' : 'More terminals'}
            className={css.more}
            groups={isPlain ? [[NEW_TERMINAL]] : commands}
          >
            {isFirstScreen ? '' : 'More'}
          </CommandMenu>
          {front === 'terminal' && !isPlain && !isLarge && <FollowButton kind="command" />}
          <span className={css.spacer} />
        </>
      )}
      {front === 'terminal' && !isPlain && <TerminalStatus />}
      {front === 'records' && right === 'etcd' && <RawLogSwitch />}
      {hasEditor && <span id="editor-tools" ref={leaveByEscape} className={css.tools} />}
      {hasTerminals && !hasEditor && !edited && <CommandButton command={OPEN_EDITOR} className={css.opener} />}
      {!hasTerminals && isWork && !isLarge && (
        <button
          type="button"
          className={css.closer}
          aria-label={`Close the ${area}`}
          onClick={() => set({ edited: false, isSplit: false, left: { kind: 'terminal', session } })}
        >
          <Icon name="close" />
        </button>
      )}
      {isLarge && area !== 'editor' && (
        <button type="button" className={css.opener} onClick={() => set({ large: false, largeLeft: false })}>
          Shrink
        </button>
      )}
    </div>
  );
}

function useTabs() {
  return {
    sessions: useView((view) => view.sessions),
    session: useView((view) => view.session),
    right: useView((view) => view.right),
    edited: useView((view) => view.edited),
    large: useView((view) => view.large),
    largeLeft: useView((view) => view.largeLeft),
    set: useView((view) => view.set),
  };
}

function RawLogSwitch(): ReactNode {
  const isRaw = useView((view) => view.isRawLog === true);
  const set = useView((view) => view.set);
  return (
    <>
      {isRaw && <Committed />}
      <button
        type="button"
        className={css.raw}
        aria-pressed={isRaw}
        title="Show every entry, including system objects, and which members have it"
        onClick={() => set({ isRawLog: !isRaw, entry: undefined })}
      >
        Raw
      </button>
    </>
  );
}

function Committed(): ReactNode {
  const text = useTrace((state) => {
    const commit = Math.max(0, ...[...state.model.world.members.values()].map((member) => member.commit));
    return state.ticks.raft >= 0 && commit > 0 ? `committed ${commit} = rv ${state.model.world.revision}` : '';
  });
  return <span className={`${css.where} ${css.committed}`}>{text}</span>;
}
