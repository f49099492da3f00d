import type { ReactNode } from 'react';
import { CommandMenu } from '../commands/command-menu.tsx';
import type { Command } from '../commands/registry.ts';
import { openPanel } from '../widgets/panes/frame-store.ts';
import { exampleNamed, type Example } from './examples.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { useRun, useRunState, useTrace } from '../session/use-run.ts';
import { useTick } from '../session/use-world.ts';
import type { OpenExample } from '../stores/view-store.ts';
import css from './examples.module.css';

/** Offers the open example's next step, which types its command into the terminal. A menu has all steps. */
export function ExampleSteps({ name, isReady, step = 0 }: OpenExample): ReactNode {
  const example = exampleNamed(name);
  if (example === undefined) return null;
  return (
    <section className={css.steps} aria-label="example" aria-busy={!isReady}>
      <b className={css.title}>{example.title}</b>
      {isReady ? <Steps example={example} next={step} /> : <p className={css.control}>Setting up the example…</p>}
    </section>
  );
}

const CLOSE: Command = { name: 'Hide these steps', act: ({ run }) => run.view.getState().set({ example: undefined }) };

function Steps({ example, next }: { readonly example: Example; readonly next: number }): ReactNode {
  const run = useRun();
  const machines = useRunState((state) => state.machines);
  useTick('objects', 'machines', 'raft');
  const { world } = useTrace((state) => state.live.model);
  const { name, title, shows, files, steps } = example;
  const { set } = run.view.getState();
  const offers = steps.map(({ label, commands }, index) => {
    const lines = commands({ world, machines });
    return {
      name: `${index + 1}. ${label}`,
      hint: ['Types into the terminal:', ...lines].join('\n'),
      isDisabled: lines.length === 0,
      act() {
        set({ example: { name, isReady: true, step: (index + 1) % steps.length } });
        runInTerminal(run, lines);
      },
    };
  });
  const manifest: Command = {
    name: 'Open the manifest',
    act() {
      openPanel('dock', true);
      set({ left: { kind: 'editor', file: files.at(-1) ?? '' } });
    },
  };
  const [offer, label = ''] = [offers[next], steps[next]?.label];
  return (
    <div className={css.control}>
      <button
        type="button"
        className={css.next}
        aria-disabled={offer?.isDisabled}
        title={offer?.isDisabled ? 'The cluster isn’t ready for this step' : offer?.hint}
        data-long={label.length > MAX_ONE_LINE || undefined}
        // The second click of a double click would already take the step after this one.
        onClick={({ detail }) => detail < 2 && !offer?.isDisabled && offer?.act()}
      >
        <b>Try:</b> {label}
      </button>
      <CommandMenu
        label={`All steps, now at ${next + 1} of ${steps.length}`}
        className={css.all}
        note={shows}
        groups={[{ heading: title, commands: offers }, files.length > 0 ? [manifest, CLOSE] : [CLOSE]]}
      >
        {`${next + 1}/${steps.length}`}
      </CommandMenu>
    </div>
  );
}

/** Characters. A longer label gets two lines where the toolbar is tight. */
const MAX_ONE_LINE = 16;
