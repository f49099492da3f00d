import type { ReactNode } from 'react';
import appCss from '../widgets/app.module.css';
import { closeDialog, Modal } from '../widgets/modal.tsx';
import { EXAMPLES, type Example } from './examples.ts';
import { openExample } from './open-example.ts';
import { optionsOf } from '../session/options.ts';
import { usePage, useRun } from '../session/use-run.ts';
import css from './examples.module.css';

export function ExamplesDialog(): ReactNode {
  const page = usePage();
  const run = useRun();
  const open = (example: Example): void => {
    const { placement, fixed } = run.options;
    const options = optionsOf(1, {}, page.hasGateway);
    history.replaceState(null, '', `#example=${example.name}`);
    void openExample(page, fixed === true ? { ...options, placement, fixed } : options, example);
  };
  const drill = (): void => {
    closeDialog(run);
    void import('../drill/open-drill.ts').then(({ openDrill }) => openDrill(page));
  };
  return (
    <Modal title="Examples">
      <p>Each example replaces your current cluster with a new one and suggests things to try.</p>
      <ol className={css.list}>
        {EXAMPLES.map((example) => (
          <li key={example.name}>
            <button type="button" onClick={() => open(example)}>
              <b>{example.title}</b> <span>{example.shows}</span>
            </button>
          </li>
        ))}
      </ol>
      <div className={appCss.row}>
        <button type="button" className={appCss.button} onClick={() => run.view.getState().set({ dialog: 'lessons' })}>
          Guided lessons
        </button>
        <button type="button" className={appCss.button} onClick={drill}>
          Drill an application
        </button>
        <button type="button" className={appCss.button} onClick={() => closeDialog(run)}>
          Close
        </button>
      </div>
    </Modal>
  );
}
