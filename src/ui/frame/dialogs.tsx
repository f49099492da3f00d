import type { ComponentType, ReactNode } from 'react';
import { useRun, useView } from '../session/use-run.ts';
import { Boundary, inCard, late } from '../widgets/boundary.tsx';
import { closeDialog, Modal } from '../widgets/modal.tsx';

const ExamplesDialog = late(async () => (await import('../examples/examples-dialog.tsx')).ExamplesDialog);

const HelpDialog = late(async () => (await import('../help/help-dialog.tsx')).HelpDialog);
const SearchDialog = late(async () => (await import('../commands/search-dialog.tsx')).SearchDialog);
const GatewayDialog = late(async () => (await import('./gateway-dialog.tsx')).GatewayDialog);
const ResetDialog = late(async () => (await import('./reset-dialog.tsx')).ResetDialog);
const SnapshotDialog = late(async () => (await import('../snapshot/snapshot-dialog.tsx')).SnapshotDialog);
const ThreadsDialog = late(async () => (await import('./threads-dialog.tsx')).ThreadsDialog);

/** keeping.tsx draws the other dialogs. */
const DIALOGS: Readonly<Record<string, ComponentType>> = {
  commands: SearchDialog,
  gateway: GatewayDialog,
  examples: ExamplesDialog,
  help: HelpDialog,
  changes: HelpDialog,
  'drill-help': HelpDialog,
  reset: ResetDialog,
  laptop: ResetDialog,
  snapshot: SnapshotDialog,
  'snapshot-summary': SnapshotDialog,
  threads: ThreadsDialog,
};

export function Dialogs(): ReactNode {
  const dialog = useView((view) => view.dialog);
  const Dialog = DIALOGS[dialog ?? ''];
  return (
    Dialog && (
      <Boundary key={dialog} {...IN_DIALOG}>
        <Dialog />
      </Boundary>
    )
  );
}

/** A failure takes the place of the open dialog, or else of the cards in the notice area. */
export function KeepingBoundary({ children }: { readonly children: ReactNode }): ReactNode {
  const dialog = useView((view) => view.dialog);
  const place = dialog === undefined || dialog in DIALOGS ? IN_CARD : IN_DIALOG;
  return (
    <Boundary shows={dialog} {...place}>
      {children}
    </Boundary>
  );
}

const IN_DIALOG = {
  part: 'This dialog',
  frame: (message: ReactNode) => <Modal title="Something went wrong">{message}</Modal>,
  buttons: <CloseButton />,
};

const IN_CARD = { part: 'Autosave', frame: inCard };

function CloseButton(): ReactNode {
  const run = useRun();
  return (
    <button type="button" onClick={() => closeDialog(run)}>
      Close
    </button>
  );
}
