// An experiment with the page's bar, keys, terminal and dialogs.
import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { useTheme } from '../base/theme.ts';
import { CommandButton } from '../commands/command-button.tsx';
import { CommandMenu } from '../commands/command-menu.tsx';
import { NEXT_PANE, usePaneKeys } from '../commands/pane-keys.ts';
import { opens, useCommands, type Command } from '../commands/registry.ts';
import { TOGGLE_CHARACTER_KEYS, useShortcuts } from '../commands/shortcuts.ts';
import { AllMeasuresButton } from '../experiment/all-measures.tsx';
import { EditButton } from '../experiment/edit-button.tsx';
import { ExperimentScreen } from '../experiment/experiment-screen.tsx';
import { useComparisonState, useExperiment } from '../experiment/use-comparison.ts';
import { FaultTools } from '../palette/fault-tools.tsx';
import { PALETTE_COMMANDS } from '../palette/palette-commands.ts';
import { RunContext, useRun, useTrace, useView } from '../session/use-run.ts';
import { enterTerminal } from '../session/terminal-lines.ts';
import { promptOf, type Turn } from '../session/terminals.ts';
import { TouchKeys } from '../terminal/touch-keys.tsx';
import { SaveButton } from '../what-if/save-button.tsx';
import { Boundary, late } from '../widgets/boundary.tsx';
import { FullScreenButton } from '../widgets/full-screen.tsx';
import { useLayout } from '../widgets/panes/frame-store.ts';
import { useIsPhone, useMediaQuery } from '../widgets/panes/phone.ts';
import { Narrator } from './app.tsx';
import { BAR_COMMANDS, THEME, themeCommand } from './bar/bar-commands.ts';
import bar from './bar/bar.module.css';
import { Brand } from './bar/bar.tsx';
import { Transport } from './bar/transport.tsx';
import { Dialogs } from './dialogs.tsx';
import { leaveByEscape } from './dock/leave-by-escape.ts';
import css from './experiment-page.module.css';
import { Toast } from './notices.tsx';
import { LAYOUT_COMMANDS, TIME_COMMANDS } from './page-commands.ts';
import { MemoryNotice } from './start.tsx';

const Terminal = late(async () => (await import('../terminal/terminal.tsx')).TerminalScreen);
const Keeping = late(async () => (await import('./keeping.tsx')).ExperimentKeeping);
const ShareDialog = late(async () => (await import('../experiment/share-dialog.tsx')).ExperimentShareDialog);

const SEARCH = opens('Search the commands', 'commands', 'Control+K');
const BACK_TO_NOW: Command = { name: 'Leave the past', key: 'Escape', act: ({ run }) => run.playhead.backToNow() };
const COMMANDS = [...TIME_COMMANDS, BACK_TO_NOW, ...PALETTE_COMMANDS, ...LAYOUT_COMMANDS, ...BAR_COMMANDS];
const SETTINGS = [THEME, NEXT_PANE, TOGGLE_CHARACTER_KEYS, SEARCH];

export function ExperimentPage(): ReactNode {
  const controls = useComparisonState((state) => state.controls);
  const columns = useComparisonState((state) => state.columns);
  return (
    <RunContext value={controls}>
      <Frame />
      {columns.map(({ id, run }) => (
        <RunContext key={id} value={run}>
          <MemoryNotice isOwnRun={false} />
        </RunContext>
      ))}
    </RunContext>
  );
}

function Frame(): ReactNode {
  const { comparison } = useExperiment();
  const { isReadOnly = false } = comparison.options;
  const layout = useLayout();
  const isPhone = useIsPhone();
  const [isOpened, setOpened] = useState<boolean>();
  // Typing a word anywhere brings the terminal to the front.
  useEffect(
    () => comparison.view.subscribe((now, before) => now.left !== before.left && setOpened(true)),
    [comparison],
  );
  const hasTerminal = isOpened ?? (layout === 'work' && !isPhone);
  const terminal = useMemo(
    (): Command => ({ name: 'Show or hide the terminal', label: 'Terminal', act: () => setOpened(!hasTerminal) }),
    [hasTerminal],
  );
  const isSharing = useView(({ dialog }) => dialog === 'share');
  const isReady = useComparisonState(({ phase }) => phase === 'ready');
  useCommands(COMMANDS);
  useCommands(SETTINGS);
  useShortcuts();
  usePaneKeys();
  return (
    <div className={css.page} data-layout={isPhone ? 'phone' : layout}>
      <Bar terminal={terminal} hasTerminal={hasTerminal} />
      <Boundary part="The experiment">
        <ExperimentScreen
          tools={!isReadOnly && <FaultTools />}
          buttons={
            !comparison.judgesWorkloads && (
              <>
                <AllMeasuresButton />
                <EditButton />
                {!isReadOnly && <SaveButton />}
              </>
            )
          }
        />
      </Boundary>
      {hasTerminal && <TerminalPane takesFocus={isOpened === true} />}
      <Toast />
      <Dialogs />
      <Boundary part="This dialog">
        <Keeping isReady={isReady} />
        {isSharing && <ShareDialog />}
      </Boundary>
      <Narrator />
    </div>
  );
}

function Bar({ terminal, hasTerminal }: { readonly terminal: Command; readonly hasTerminal: boolean }): ReactNode {
  const { comparison, leave } = useExperiment();
  const isNarrow = useMediaQuery('(width < 76rem)');
  const theme = themeCommand(useTheme());
  const canUndo = useComparisonState(({ moves }) => moves.length > 0) && !comparison.options.isReadOnly;
  const commands = useMemo(
    (): [Command, Command] => [
      {
        name: 'Undo the last action in all clusters',
        label: 'Undo',
        key: 'Control+Z',
        overrides: '[aria-busy="false"] > .xterm',
        act: () => comparison.undo(),
      },
      { name: 'Close the experiment', label: 'Close', act: leave },
    ],
    [comparison, leave],
  );
  const [undo, close] = commands;
  useCommands(commands);
  // In a live class, the teacher closes it.
  const words = comparison.options.isReadOnly ? BAR_COMMANDS : [...BAR_COMMANDS, close];
  return (
    <header className={bar.bar}>
      <Brand />
      <Transport />
      <div className={`${bar.side} ${bar.words}`}>
        <CommandButton command={undo} className={`${bar.word} ${css.undo}`} aria-disabled={!canUndo} />
        {!isNarrow && (
          <>
            <CommandButton command={terminal} className={bar.word} aria-expanded={hasTerminal} />
            {words.map((command) => (
              <CommandButton key={command.name} command={command} className={bar.word} />
            ))}
          </>
        )}
        <FullScreenButton className={bar.tool} />
        <CommandMenu label="Menu" groups={[isNarrow ? [terminal, ...words] : [], [SEARCH, theme]]} />
      </div>
    </header>
  );
}

function TerminalPane({ takesFocus }: { readonly takesFocus: boolean }): ReactNode {
  const { terminals } = useRun();
  const { session } = useExperiment().comparison;
  const isReady = useComparisonState(({ phase }) => phase === 'ready');
  const isWaiting = useTrace(({ live }) => !live.status.running && isBusy(terminals.lastTurn(session)));
  return (
    <section ref={leaveByEscape} className={css.terminal} aria-label="terminal of all clusters" data-pane>
      <div>
        <Boundary part="The terminal">
          {isReady && <Terminal session={session} front />}
          {isReady && takesFocus && <Focus />}
        </Boundary>
        <p>{isWaiting ? 'The clock is paused, so this command is waiting.' : 'Each command runs in all clusters.'}</p>
      </div>
      <TouchKeys />
    </section>
  );
}

const isBusy = (turn: Turn): boolean => turn !== undefined && promptOf(turn) === undefined;

/** It mounts together with the terminal, whose code loads on demand. */
function Focus(): null {
  useEffect(() => void enterTerminal(), []);
  return null;
}
