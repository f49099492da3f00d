import type { ReactNode } from 'react';
import { PREFIX, readAs } from '../../observe/store/stored.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { useRun, useView } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import { useScreen } from '../widgets/panes/frame-store.ts';
import { useIsPhone } from '../widgets/panes/phone.ts';
import { ROLL_OUT, shopImage } from './examples.ts';

/** Lets a newcomer start the opening's rollout without typing. It shows while the Deployment has version 1.0. */
export function RollOutButton({ className }: { readonly className: string | undefined }): ReactNode {
  const run = useRun();
  const isReady = useView((view) => view.example?.isReady === true);
  // On a phone, another row of buttons would take room from the map, so this one stays with the page that it changes.
  const tab = useScreen((screen) => screen.tab);
  const hasRoom = !useIsPhone() || tab === 'browser';
  const stored = useWorld('objects').objects.get(`${PREFIX.deployments}default/shop`);
  const image = stored && readAs('deployments', stored).spec?.template?.spec?.containers[0]?.image;
  if (!isReady || !hasRoom || image !== shopImage('1.0')) return null;
  return (
    <button
      type="button"
      className={className}
      title={`Types into the terminal:\n${ROLL_OUT}`}
      onClick={() => runInTerminal(run, [ROLL_OUT])}
    >
      Roll out 2.0
    </button>
  );
}
