import { useEffect, useState, type ReactNode } from 'react';
import { Icon, Logo } from '../../base/icons.tsx';
import { useTheme } from '../../base/theme.ts';
import { CommandButton } from '../../commands/command-button.tsx';
import { CommandMenu } from '../../commands/command-menu.tsx';
import { useCommandContext } from '../../commands/registry.ts';
import { useRelease } from '../../session/use-release.ts';
import { useRunState, useTrace } from '../../session/use-run.ts';
import { useIsPhone, useMediaQuery } from '../../widgets/panes/phone.ts';
import { FILES, SHOW_RECORDS } from '../dock/dock-commands.ts';
import { FullScreenButton } from '../../widgets/full-screen.tsx';
import { BAR_COMMANDS, CONNECT, MENU_COMMANDS, themeCommand } from './bar-commands.ts';
import css from './bar.module.css';
import { ControlPlaneAlert } from './control-plane-alert.tsx';
import { LayoutSwitch } from './switches.tsx';
import { Transport } from './transport.tsx';

/** The layout, the time, Undo and a few words. The menu has the rest. */
export function Bar(): ReactNode {
  const isPhone = useIsPhone();
  const isNarrow = useMediaQuery('(width < 52rem)') || isPhone;
  const theme = themeCommand(useTheme());
  const [ask = [], ...others] = MENU_COMMANDS;
  return (
    <header className={css.bar}>
      <Brand />
      <Transport />
      <div className={`${css.side} ${css.words}`}>
        <ControlPlaneAlert />
        <FailedChecks />
        <span className={css.threads}>
          <Version />
          <Threads />
        </span>
        <Clients />
        {/* The controls of branches load late, and draw themselves into this element. */}
        <div id="bar-tools" className={css.branches} />
        {!isNarrow &&
          BAR_COMMANDS.map((command) => <CommandButton key={command.name} command={command} className={css.word} />)}
        <FullScreenButton className={css.tool} />
        <CommandMenu label="Menu" groups={[isNarrow ? BAR_COMMANDS : [], ask, [FILES], ...others, [theme]]} />
      </div>
    </header>
  );
}

export function Brand(): ReactNode {
  const isPhone = useIsPhone();
  return (
    <div className={css.side}>
      <div className={css.brand}>
        <Logo className={css.logo} />
        <h1>Kubarium</h1>
        <p className="visually-hidden">F6 moves between the panes of this page, and Control+K lists its commands.</p>
      </div>
      {!isPhone && <LayoutSwitch />}
    </div>
  );
}

/** Milliseconds for which the button still counts a client after its request. */
const JUST_ASKED = 2_500;

/** Counts the clients that are connected or have just asked. */
function Clients(): ReactNode {
  const gateway = useRunState((state) => state.gateway);
  const asked = gateway.kind === 'yours' ? gateway.asked : 0;
  const [seen, setSeen] = useState(0);
  useEffect(() => {
    const timer = setTimeout(() => setSeen(asked), JUST_ASKED);
    return () => clearTimeout(timer);
  }, [asked]);
  const clients = gateway.kind === 'yours' ? Math.max(gateway.clients, asked > seen ? 1 : 0) : 0;
  if (clients === 0) return null;
  return (
    <CommandButton command={CONNECT} className={css.clients} aria-label={`Connect kubectl, ${clients} connected`}>
      <Icon name="plug" />
      {clients}
    </CommandButton>
  );
}

function Version(): ReactNode {
  const { version, gitVersion } = useRelease();
  if (!useRunState((state) => state.hasCluster)) return null;
  return (
    <>
      <span title={`Kubernetes ${gitVersion}`} translate="no">{`v${version}`}</span> ·{' '}
    </>
  );
}

function Threads(): ReactNode {
  const threads = useTrace((state) => state.live.status.threads);
  return <span>{threads > 1 ? `${threads} threads` : '1 thread'}</span>;
}

/** The checks are about the simulation and not about the cluster's health, so the bar shows only failures. */
function FailedChecks(): ReactNode {
  const context = useCommandContext();
  const broken = useTrace((state) => state.model.checks.broken.size);
  if (broken === 0) return null;
  return (
    <button type="button" className={`${css.tool} ${css.broken}`} onClick={() => SHOW_RECORDS.invariants.act(context)}>
      {broken === 1 ? '1 check failing' : `${broken} checks failing`}
    </button>
  );
}
