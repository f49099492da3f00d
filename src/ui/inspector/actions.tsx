import { useState, type ReactNode } from 'react';
import { actionsOf, imageCommand, type Actions as ActionsOfObject } from '../selectors/command-lines.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { useRun, useRunState } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import type { Target } from '../../observe/model/target.ts';
import { targetId } from '../stores/view-store.ts';
import { showBrowser } from '../widgets/panes/browser-pane.ts';
import css from './actions.module.css';
import { WhatIfButton } from './what-if-button.tsx';

/** Buttons that change the selection. Each types its command into the terminal, so that students learn it. */
export function Actions({ target }: { readonly target: Target }): ReactNode {
  const run = useRun();
  const world = useWorld('objects', 'machines');
  const machines = useRunState((state) => state.machines);
  const [imageOf, setImageOf] = useState<string>();
  const actions = actionsOf(world, machines, target);
  if (actions === undefined) return null;
  const isOpen = imageOf === targetId(target);
  return (
    <div className={css.actions} role="group" aria-label="actions">
      {actions.buttons.map(({ label, commands, opensBrowser }) => (
        <button
          key={label}
          type="button"
          title={['Types into the terminal:', ...commands].join('\n')}
          onClick={() => {
            runInTerminal(run, commands);
            if (opensBrowser) showBrowser(run);
          }}
        >
          {label}
        </button>
      ))}
      {actions.containers.length > 0 && (
        <button type="button" aria-expanded={isOpen} onClick={() => setImageOf(isOpen ? undefined : targetId(target))}>
          Set an image
        </button>
      )}
      <WhatIfButton target={target} />
      {isOpen && <ImageForms actions={actions} done={() => setImageOf(undefined)} />}
    </div>
  );
}

function ImageForms({ actions, done }: { readonly actions: ActionsOfObject; readonly done: () => void }): ReactNode {
  const run = useRun();
  const submit = (container: string, form: FormData): void => {
    runInTerminal(run, [imageCommand(actions.object, container, String(form.get('image')).trim())]);
    done();
  };
  return actions.containers.map(({ name, image }, i) => (
    <form key={name} action={(form) => submit(name, form)}>
      <input name="image" aria-label={`image of ${name}`} defaultValue={image} autoFocus={i === 0} required />
      <button type="submit">Roll out</button>
    </form>
  ));
}
