import { useState, type ReactNode } from 'react';
import appCss from '../widgets/app.module.css';
import { closeDialog, Modal } from '../widgets/modal.tsx';
import parts from '../widgets/parts.module.css';
import { TabList } from '../widgets/tab-list.tsx';
import { EXAMPLES, type Example } from './examples.ts';
import { EXPERIMENTS } from './experiments.ts';
import { openExample } from './open-example.ts';
import { optionsOf } from '../session/options.ts';
import { usePage, useRun } from '../session/use-run.ts';
import css from './examples.module.css';

const TABS = ['One cluster', 'Experiments'] as const;
const INTROS = {
  'One cluster': 'Each example replaces your current cluster with a new one and suggests things to try.',
  Experiments:
    'Each experiment runs clusters that differ in one setting, side by side. Your own cluster is paused meanwhile.',
};

export function ExamplesDialog(): ReactNode {
  const page = usePage();
  const run = useRun();
  const [tab, setTab] = useState<(typeof TABS)[number]>(
    location.hash.startsWith('#experiment') ? 'Experiments' : 'One cluster',
  );
  const open = (example: Example): void => {
    const { placement, fixed } = run.options;
    const options = optionsOf(1, {}, page.hasGateway);
    history.replaceState(null, '', `#example=${example.name}`);
    void openExample(page, fixed === true ? { ...options, placement, fixed } : options, example);
  };
  const compare = (name: string): void => {
    closeDialog(run);
    void import('../experiment/open-experiment.ts').then(({ closeExperiment }) => {
      // An open experiment gives up its address, so choosing the same one starts it again.
      closeExperiment();
      location.assign(`#experiment=${name}`);
    });
  };
  const drill = (): void => {
    closeDialog(run);
    void import('../drill/open-drill.ts').then(({ openDrill }) => openDrill(page));
  };
  const cards =
    tab === 'Experiments'
      ? EXPERIMENTS.map(({ name, title, summary }) => ({ name, title, text: summary, choose: () => compare(name) }))
      : EXAMPLES.map((example) => ({ ...example, text: example.shows, choose: () => open(example) }));
  return (
    <Modal title="Examples">
      <TabList
        label="Examples"
        className={`${parts.tabs} ${css.tabs}`}
        tabs={TABS.map((value) => ({ value, children: value }))}
        chosen={tab}
        choose={setTab}
      />
      <div role="tabpanel" aria-label={tab}>
        <p>{INTROS[tab]}</p>
        <ol className={css.list}>
          {cards.map(({ name, title, text, choose }) => (
            <li key={name}>
              <button type="button" onClick={choose}>
                <b>{title}</b> <span>{text}</span>
              </button>
            </li>
          ))}
        </ol>
      </div>
      <div className={appCss.row}>
        <button type="button" className={appCss.button} onClick={() => run.view.getState().set({ dialog: 'lessons' })}>
          Guided lessons
        </button>
        {/* A drill opens over the ordinary page, which an experiment has replaced. */}
        {run.peers === undefined && (
          <>
            <button type="button" className={appCss.button} onClick={drill}>
              Drill an application
            </button>
            <button
              type="button"
              className={appCss.button}
              onClick={() => run.view.getState().set({ dialog: 'snapshot' })}
            >
              Open your cluster
            </button>
          </>
        )}
        <button type="button" className={appCss.button} onClick={() => closeDialog(run)}>
          Close
        </button>
      </div>
    </Modal>
  );
}
