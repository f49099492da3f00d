import { useEffect, useState, type ReactNode } from 'react';
import { Icon, Logo } from '../../app/icons.tsx';
import { toggleAlone, useChoice } from '../../app/frame/frame-store.ts';
import { chooseTheme, useTheme } from '../../app/theme.ts';
import { thousands } from '../../graph/selectors/time-text.ts';
import { invariants } from '../../../cluster/invariants/index.ts';
import { useRun, useRunState, useTrace, useView } from '../../session/use-run.ts';
import { useSlowNow } from '../../stores/use-world.ts';
import css from './bar.module.css';
import { Transport } from './transport.tsx';

export function Bar(): ReactNode {
  const set = useView((view) => view.set);
  const theme = useTheme();
  return (
    <header className={css.bar}>
      <div className={css.brand}>
        <Logo className={css.logo} />
        <h1>Kubarium</h1>
      </div>
      <RunName />
      <Transport />
      <Gauges />
      <AloneButton />
      <DoorButton />
      <button
        type="button"
        className={`${css.tool} ${css.extra}`}
        title="Share or save this run"
        aria-label="Share or save this run"
        onClick={() => set({ dialog: 'share' })}
      >
        <Icon name="share" />
      </button>
      <button
        type="button"
        className={css.tool}
        title="Theme"
        aria-label={`Use the ${theme === 'dark' ? 'light' : 'dark'} theme`}
        onClick={() => chooseTheme(theme === 'dark' ? 'light' : 'dark')}
      >
        <Icon name={theme === 'dark' ? 'sun' : 'moon'} />
      </button>
    </header>
  );
}

function AloneButton(): ReactNode {
  const alone = useChoice((choice) => choice.alone !== undefined);
  return (
    <button
      type="button"
      className={`${css.tool} ${css.extra}`}
      title={alone ? 'Show the panels again (M)' : 'Show the map alone (M)'}
      aria-label="Show the map alone"
      aria-pressed={alone}
      aria-keyshortcuts="M"
      onClick={toggleAlone}
    >
      <Icon name="alone" />
    </button>
  );
}

/** Milliseconds for which the button still counts a client after its request. */
const JUST_ASKED = 2_500;

/** Opens the instructions for kubectl, and counts the clients that are connected or have just asked. */
function DoorButton(): ReactNode {
  const door = useRunState((state) => state.door);
  const set = useView((view) => view.set);
  const asked = door.kind === 'yours' ? door.asked : 0;
  const [seen, setSeen] = useState(0);
  useEffect(() => {
    const timer = setTimeout(() => setSeen(asked), JUST_ASKED);
    return () => clearTimeout(timer);
  }, [asked]);
  const clients = door.kind === 'yours' ? Math.max(door.clients, asked > seen ? 1 : 0) : 0;
  const words = clients > 0 ? `, ${clients} connected` : door.kind === 'held' ? ', another page has the door' : '';
  return (
    <button
      type="button"
      className={`${css.tool} ${css.extra} ${css.door} ${door.kind === 'yours' ? '' : css.shut}`}
      title={`Connect kubectl (U)${words}`}
      aria-label={`Connect kubectl${words}`}
      aria-keyshortcuts="U"
      data-clients={clients}
      onClick={() => set({ dialog: 'door' })}
    >
      <Icon name="plug" />
      {clients > 0 && <b>{clients}</b>}
    </button>
  );
}

function RunName(): ReactNode {
  const machines = useRunState((state) => state.machines);
  const set = useView((view) => view.set);
  const count = (role: string): number => machines.filter((machine) => machine.role === role).length;
  return (
    <button
      type="button"
      className={css.run}
      title={`New cluster. This one has ${count('control-plane')} control-plane machines and ${count('worker')} workers`}
      onClick={() => set({ dialog: 'reset' })}
    >
      <span>
        {count('etcd') > 0 && (
          <>
            <b>{count('etcd')}</b> +{' '}
          </>
        )}
        <b>{count('control-plane')}</b> + <b>{count('worker')}</b> machines
      </span>
      <Icon name="reset" />
    </button>
  );
}

function Gauges(): ReactNode {
  const run = useRun();
  useSlowNow();
  const rate = thousands(run.trace.getState().status.eventsPerSecond);
  const { seed } = run.options;
  const broken = useTrace((state) => state.ticks.any >= 0 && state.model.checks.broken.size);
  const set = useView((view) => view.set);
  return (
    <dl className={css.gauges}>
      <div className={css.rate}>
        <dt>events/s</dt>
        <dd>{rate}</dd>
      </div>
      <div className={css.seed}>
        <dt>seed</dt>
        <dd>{seed}</dd>
      </div>
      <div className={broken === 0 ? css.hold : css.broken}>
        <dt>
          <Icon name={broken === 0 ? 'check' : 'kill'} />
        </dt>
        <dd>
          <button type="button" onClick={() => set({ right: 'invariants' })}>
            {broken === 0 ? `${invariants.length} checks pass` : `${Number(broken)} checks fail`}
          </button>
        </dd>
      </div>
    </dl>
  );
}
