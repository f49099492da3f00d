import { useState, type ReactNode } from 'react';
import type { Play } from '../../course/experiment/play.ts';
import { playText } from '../../course/experiment/stored-play.ts';
import { download } from '../base/save-file.ts';
import { linkWith, singleFile } from '../base/single-file.ts';
import { useRun } from '../session/use-run.ts';
import { mayShare } from '../share/ask-about-secrets.tsx';
import { CopiedText } from '../share/copied-text.tsx';
import { ExportButton, saveSingleFile } from '../share/export-button.tsx';
import { iframeOf } from '../share/iframe-text.ts';
import { isTooLarge, offerOf } from '../share/offer.ts';
import css from '../share/share.module.css';
import app from '../widgets/app.module.css';
import { closeDialog, complain, Modal } from '../widgets/modal.tsx';
import { fragmentOf } from './link.ts';
import { inputsOf, keepsKeys, momentOf, withPublicRecordings } from './share-play.ts';
import { useComparisonState, useExperiment } from './use-comparison.ts';

type Offer = { readonly name: string; readonly text: string } | { readonly reason: string };

export function ExperimentShareDialog(): ReactNode {
  const run = useRun();
  const { comparison } = useExperiment();
  const { question } = comparison.experiment;
  const hasBegun = useComparisonState(() => comparison.play.duration > 0);
  const [isFromStart, setFromStart] = useState(false);
  const [offer, setOffer] = useState<Offer>();
  const moment = (): number | undefined => (isFromStart ? undefined : momentOf(comparison));
  const shared = (): Play => {
    const ran = comparison.state.getState().columns.map((column) => column.run.work.recording());
    return withPublicRecordings({ ...comparison.play, ...(isFromStart && { moves: [], duration: 0 }) }, ran);
  };
  const linkTo = (play: Play, page?: string): string | undefined =>
    isTooLarge({ inputs: inputsOf(play) }) ? undefined : linkWith(fragmentOf(play, moment()), page);
  const copyLink = async (play: Play): Promise<void> => {
    const offered = offerOf(linkTo(play));
    if ('reason' in offered) setOffer(offered);
    else if (await mayShare(inputsOf(play))) setOffer({ name: 'link to this experiment', text: offered.link });
  };
  const copyFrame = async (play: Play): Promise<void> => {
    const link = linkTo(play, 'embed.html');
    if (link === undefined) throw new Error('This experiment is too large to embed. Save it as a file.');
    if (await mayShare(inputsOf(play), 'Anyone who sees the slide'))
      setOffer({ name: 'HTML for a slide', text: iframeOf(link, question) });
  };
  const save = async (play: Play, isWhole = false): Promise<void> => {
    const text = playText({ ...play, moment: moment() });
    if (!(await mayShare(inputsOf(play)))) return;
    if (isWhole) await saveSingleFile('kubarium-experiment', { kind: 'experiment', text });
    else download('experiment.kubarium.json', text, 'application/json');
  };
  const reason = offer !== undefined && 'reason' in offer ? offer.reason : undefined;
  const button = (label: string, action: (play: Play) => Promise<void>, isMain = false): ReactNode => (
    <button
      type="button"
      className={`${app.button} ${isMain ? app.main : ''}`}
      onClick={() => void action(shared()).catch((error: unknown) => complain(run, error))}
    >
      {label}
    </button>
  );
  return (
    <Modal title="Share this experiment">
      <div className={css.share}>
        <p>Others get the same clusters, and can try the experiment for themselves.</p>
        {hasBegun && (
          <label className={css.check}>
            <input
              type="checkbox"
              checked={!isFromStart}
              onChange={() => {
                setFromStart(!isFromStart);
                setOffer(undefined);
              }}
            />
            Open it at this moment, with everything you did
          </label>
        )}
        <div className={css.buttons}>
          {button('Copy a link', copyLink, reason === undefined)}
          {singleFile === undefined && button('Copy an iframe', copyFrame)}
          {button('Save as a file', save, reason !== undefined)}
        </div>
        {offer !== undefined && 'text' in offer && <CopiedText name={offer.name} text={offer.text} click={offer} />}
        {reason !== undefined && (
          <p className={css.reason} role="status">
            {reason}
          </p>
        )}
        {keepsKeys(comparison.play) && <p>A real client has used these runs, so others get their keys too.</p>}
        <p className={css.part}>You can also hand out one HTML file that works without a server or a network.</p>
        <div className={css.buttons}>
          <ExportButton label="Save Kubarium with this experiment" save={() => save(shared(), true)} />
          <button type="button" className={`${app.button} ${css.end}`} onClick={() => closeDialog(run)}>
            Close
          </button>
        </div>
      </div>
    </Modal>
  );
}
