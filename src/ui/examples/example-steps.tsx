import type { ReactNode } from 'react';
import { Icon } from '../base/icons.tsx';
import { openPanel } from '../widgets/panes/frame-store.ts';
import { exampleNamed, type Example } from './examples.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { useRun, useRunState, useTrace, useView } from '../session/use-run.ts';
import { useTick } from '../session/use-world.ts';
import css from './examples.module.css';

/** Says what to try in the open example. Each step is a button that types its command into the terminal. */
export function ExampleSteps({ name, isReady }: { readonly name: string; readonly isReady: boolean }): ReactNode {
  const set = useView((view) => view.set);
  const example = exampleNamed(name);
  if (example === undefined) return null;
  return (
    <section className={css.steps} aria-label="example" aria-busy={!isReady}>
      <Steps example={example} isReady={isReady} />
      <button
        type="button"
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
