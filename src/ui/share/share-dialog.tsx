import { useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { MAX_TITLE_LENGTH, parseRecording } from '../../recording/recording.ts';
import { decodeText } from '../../lib/decode-text.ts';
import type { Recording } from '../../sim/session.ts';
import app from '../widgets/app.module.css';
import { download } from '../base/save-file.ts';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';
import { duration } from '../../observe/selectors/time-text.ts';
import { recordingOfAll } from '../session/branches/branch.ts';
import { branchesOf } from '../session/branches/branches.ts';
import { usePage, useRun, useTrace, useView } from '../session/use-run.ts';
import { isPast } from '../stores/trace-store.ts';
import { targetName } from '../../observe/model/target.ts';
import { dataOf } from '../../lib/carried-contents.ts';
import { mayShare } from './ask-about-secrets.tsx';
import { CopiedText } from './copied-text.tsx';
import { ExportButton, saveSingleFile } from './export-button.tsx';
import { offerLink, sharedRecording } from './offer.ts';
import { isPlayFile, MAX_RECORDING_MB, openShared } from './open-shared.ts';
import { EMBED_VIEWS, viewOfMode } from './embed-views.ts';
import css from './share.module.css';
import { Slides } from './slides.tsx';

const FILE = 'run.kubarium.json';
const MAIN = `${app.button} ${app.main}`;

export function ShareDialog(): ReactNode {
  const page = usePage();
  const run = useRun();
  const title = useStore(run.work.state, (state) => state.title);
  const [offer, setOffer] = useState<ReturnType<typeof offerLink>>();
  const withRecording = async (action: (recording: Recording) => Promise<void> | void): Promise<void> => {
    try {
      await action(sharedRecording(run, title));
    } catch (error) {
      complain(run, error);
    }
  };
  const textOf = (recording: Recording): string =>
    JSON.stringify(recordingOfAll(branchesOf(page).state.getState(), recording), null, 1);
  const save = (recording: Recording): void => download(FILE, textOf(recording), 'application/json');
  const copy = async (recording: Recording): Promise<void> => {
    const offered = offerLink(recording);
    setOffer('reason' in offered || (await mayShare(recording.inputs)) ? offered : undefined);
  };
  const saveHtml = async (): Promise<void> => {
    const recording = sharedRecording(run, title);
    const { inputs, otherBranches = [] } = recordingOfAll(branchesOf(page).state.getState(), recording) ?? recording;
    if (await mayShare([...inputs, ...otherBranches.flatMap((branch) => branch.inputs)]))
      await saveSingleFile('kubarium-run', { kind: 'run', text: textOf(recording) });
  };
  const reason = offer !== undefined && 'reason' in offer ? offer.reason : undefined;
  return (
    <Modal title="This run">
      <div className={css.share}>
        <label className={css.field}>
          Title
          <input
            value={title}
            maxLength={MAX_TITLE_LENGTH}
            placeholder="A worker loses power"
            onChange={(event) => {
              run.work.setTitle(event.target.value);
              setOffer(undefined);
            }}
          />
        </label>
        <Contents />
        <div className={css.buttons}>
          <button
            type="button"
            className={reason === undefined ? MAIN : app.button}
            onClick={() => void withRecording(copy)}
          >
            Copy a link
          </button>
          <button
            type="button"
            className={reason === undefined ? app.button : MAIN}
            onClick={() => void withRecording(save)}
          >
            Save as a file
          </button>
        </div>
        {offer !== undefined && 'link' in offer && (
          <CopiedText name="link to this run" text={offer.link} click={offer} />
        )}
        {reason !== undefined && (
          <p className={css.reason} role="status">
            {reason}
          </p>
        )}
        <p className={css.part}>
          To hand out Kubarium itself, save it as one HTML file that works without a server or a network. Only live
          classes and your own kubectl need the kubarium command.
        </p>
        <div className={css.buttons}>
          <ExportButton label="Save Kubarium with this run" save={saveHtml} />
          <ExportButton label="Save Kubarium alone" save={() => saveSingleFile('kubarium')} />
        </div>
        <Slides title={title} />
        <div className={`${css.buttons} ${css.part}`}>
          <OpenFile />
          <button type="button" className={`${app.button} ${css.end}`} onClick={() => closeDialog(run)}>
            Close
          </button>
        </div>
      </div>
    </Modal>
  );
}

function Contents(): ReactNode {
  const moment = useTrace((state) => (isPast(state) ? duration(state.status.now) : 'its end'));
  const view = useView(({ mode }) => EMBED_VIEWS[viewOfMode(mode)]);
  const hasSnapshot = 'snapshot' in useRun().options.topology;
  const selected = useView((state) => state.selected && targetName(state.selected));
  return (
    <p>
      The run opens at {moment}, in the {view} view{selected !== undefined && `, with ${selected} selected`}. It
      contains everything you did, including your Secrets. A file includes all branches, and a link only the current
      one.
      {hasSnapshot && " Both also contain the snapshot's names, labels, images and sizes."}
    </p>
  );
}

function OpenFile(): ReactNode {
  const page = usePage();
  const run = useRun();
  const load = async (file: File): Promise<void> => {
    run.view.getState().set({ toast: undefined });
    if (file.size > MAX_RECORDING_MB * 1_000_000) throw new Error(`The file is larger than ${MAX_RECORDING_MB} MB.`);
    const text = dataOf(decodeText(new Uint8Array(await file.arrayBuffer())));
    if (isPlayFile(text)) return (await import('../experiment/link-opening.ts')).openPlayText(page, text);
    const recording = parseRecording(text);
    closeDialog(run);
    await openShared(page, recording);
  };
  return (
    <label className={`${app.button} ${css.open}`}>
      Open a file
      <input
        type="file"
        accept=".json,.html,application/json"
        className="visually-hidden"
        onChange={(event) => {
          const file = event.target.files?.[0];
          if (file !== undefined) load(file).catch((error: unknown) => complain(run, error));
          // Allows the user to choose the same file again after a correction.
          event.target.value = '';
        }}
      />
    </label>
  );
}
