import type { ReactNode } from 'react';
import { useState } from 'react';
import { BRANCH_IDS, MAX_BRANCH_NAME_LENGTH } from '../../recording/stored-branches.ts';
import app from '../widgets/app.module.css';
import { closeDialog, Modal } from '../widgets/modal.tsx';
import { duration, instant } from '../../observe/selectors/time-text.ts';
import type { Branch } from '../session/branches/branch.ts';
import { usePage, useRun } from '../session/use-run.ts';
import css from './branches.module.css';
import { useBranches, useBranchesState } from './use-branches.ts';

export function BranchesDialog(): ReactNode {
  const run = useRun();
  const list = useBranchesState((state) => state.list);
  return (
    <Modal title="Branches">
      <p>
        To start a branch, move the playhead back and make a change, or press Undo. Existing branches are kept, up to{' '}
        {BRANCH_IDS.length} per run.
      </p>
      <ul className={css.list}>
        {list.map((branch) => (
          <Row key={branch.id} branch={branch} />
        ))}
      </ul>
      <div className={app.row}>
        <button type="button" className={app.button} onClick={() => closeDialog(run)}>
          Close
        </button>
      </div>
    </Modal>
  );
}

function Row({ branch }: { readonly branch: Branch }): ReactNode {
  const run = useRun();
  const page = usePage();
  const branches = useBranches();
  const { list, shown } = useBranchesState((state) => state);
  const [asks, setAsks] = useState(false);
  const { id, name, from } = branch;
  const button = (text: string, act: () => void, closes = false): ReactNode => (
    <button
      type="button"
      className={app.button}
      onClick={() => {
        if (closes) closeDialog(run);
        act();
      }}
    >
      {text}
    </button>
  );
  const pair = from?.branch === shown || id > shown ? ([shown, id] as const) : ([id, shown] as const);
  const compare = (): void =>
    void import('../what-if/compare-runs.ts').then(({ compareBranches }) => compareBranches(page, pair));
  return (
    <li aria-label={`Branch ${id}`} aria-current={id === shown}>
      <b className={css.id}>{id}</b>
      <input
        aria-label={`name of branch ${id}`}
        placeholder={from === undefined ? 'the first run' : 'no name'}
        maxLength={MAX_BRANCH_NAME_LENGTH}
        value={name}
        onChange={(event) => branches.rename(id, event.target.value)}
      />
      <small>
        {asks ? (
          <span role="alert">You cannot undo this.</span>
        ) : (
          <>
            {from !== undefined && `forked from ${from.branch} at ${instant(from.at)} · `}{' '}
            {duration(branch.recording()?.until ?? 0)} long{id === shown && ' · shown'}
          </>
        )}
      </small>
      <div>
        {!asks && id !== shown && button('Show', () => branches.show(id), true)}
        {!asks && id !== shown && button(`Compare with ${shown}`, compare, true)}
        {asks && button(`Delete ${id}`, () => branches.remove(id))}
        {list.length > 1 && !branch.isPinned && button(asks ? 'Keep it' : 'Delete', () => setAsks(!asks))}
      </div>
    </li>
  );
}
