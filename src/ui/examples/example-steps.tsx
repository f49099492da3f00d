import { useEffect, type ReactNode } from 'react';
import { Icon } from '../base/icons.tsx';
import { openPanel } from '../widgets/panes/frame-store.ts';
import { useIsPhone } from '../widgets/panes/phone.ts';
import { exampleNamed, OPENING, type Example } from './examples.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { useIsUntouched, useRun, useRunState, useTrace, useView } from '../session/use-run.ts';
import { useTick } from '../session/use-world.ts';
import { CommandButton } from '../commands/command-button.tsx';
import { TOUR } from './tour-command.ts';
import css from './examples.module.css';

/** Says what to try in the open example. Each step is a button that types its command into the terminal. */
export function ExampleSteps({ name, isReady }: { readonly name: string; readonly isReady: boolean }): ReactNode {
  const set = useView((view) => view.set);
  const isUntouched = useIsUntouched();
  const example = exampleNamed(name);
  if (example === undefined) return null;
  return (
    <section className={css.steps} aria-label="example" aria-busy={!isReady}>
      {example === OPENING ? <Invitation isReady={isReady} /> : <Steps example={example} isReady={isReady} />}
      <button
        type="button"
        hidden={example === OPENING && isUntouched}
        className={css.close}
        aria-label="Close this line"
        onClick={() => set({ example: undefined })}
      >
        <Icon name="close" />
      </button>
    </section>
  );
}

function Steps({ example, isReady }: { readonly example: Example; readonly isReady: boolean }): ReactNode {
  const run = useRun();
  const machines = useRunState((state) => state.machines);
  useTick('objects', 'machines', 'raft');
  const { world } = useTrace((state) => state.live.model);
  const file = example.files.at(-1) ?? '';
  return (
    <>
      <p>
        <b>{example.title}.</b> {isReady ? 'Try:' : 'The cluster is being set up.'}
      </p>
      {isReady && (
        <ol>
          {example.steps.map(({ label, commands }) => {
            const lines = commands({ world, machines });
            return (
              <li key={label}>
                <button
                  type="button"
                  disabled={lines.length === 0}
                  title={['Types into the terminal:', ...lines].join('\n')}
                  onClick={() => runInTerminal(run, lines)}
                >
                  {label}
                </button>
              </li>
            );
          })}
        </ol>
      )}
      <button
        type="button"
        className={css.link}
        onClick={() => {
          openPanel('dock', true);
          run.view.getState().set({ left: { kind: 'editor', file } });
        }}
      >
        Manifest
      </button>
    </>
  );
}

/** examples.module.css marks this machine. */
const INVITED = 'worker-2';

/** The first thing that a newcomer is asked to do. */
function Invitation({ isReady }: { readonly isReady: boolean }): ReactNode {
  const { view } = useRun();
  const isPhone = useIsPhone();
  const mode = useView((state) => state.mode);
  const hasTried = useTrace(({ live }) => live.model.history.faults.items.length > 0);
  const invites = isReady && !hasTried;
  useEffect(() => {
    document.documentElement.toggleAttribute('data-invites', invites);
    return () => document.documentElement.removeAttribute('data-invites');
  }, [invites]);
  return (
    <>
      <p className={css.invitation}>
        {!isReady && 'A whole Kubernetes cluster is starting in this tab to run a small shop.'}
        {invites && (
          <>
            This cluster serves a shop.{' '}
            <b>{isPhone ? `Tap ${INVITED}, then Power off.` : `Drag Power off onto ${INVITED}.`}</b> Will the visitors
            notice?
          </>
        )}
        {isReady && hasTried && 'The status line explains what is happening.'}
      </p>
      {isReady && hasTried && mode === 'machines' && (
        <button type="button" onClick={() => view.getState().set({ mode: 'apps' })}>
          See what the visitors see
        </button>
      )}
      {!hasTried && <CommandButton command={TOUR} className={css.link} />}
      {hasTried && (
        <button type="button" className={css.link} onClick={() => view.getState().set({ dialog: 'lessons' })}>
          Take the course
        </button>
      )}
    </>
  );
}
