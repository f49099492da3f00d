import { useState, type ReactNode } from 'react';
import app from '../widgets/app.module.css';
import { download } from '../base/save-file.ts';
import { complain } from '../widgets/modal.tsx';
import { EMBED_VIEWS, isEmbedView, viewOfMode, type EmbedView } from './embed-views.ts';
import { useRun } from '../session/use-run.ts';
import { singleFile } from '../base/single-file.ts';
import { mayShare } from './ask-about-secrets.tsx';
import { CopiedText } from './copied-text.tsx';
import { iframeText, needsItsKeys } from './iframe-text.ts';
import { pictureOf } from './map-picture.ts';
import { sharedRecording } from './offer.ts';
import css from './share.module.css';

const PICTURE = 'main[aria-label$="of the cluster"], main[aria-label="calls"], [data-cutaway]';

/** The part of Share for slides: a frame that runs, or a picture. */
export function Slides({ title }: { readonly title: string }): ReactNode {
  const run = useRun();
  const [view, setView] = useState<EmbedView>(viewOfMode(run.view.getState().mode));
  const [made, setMade] = useState<{ text: string; view: EmbedView; title: string; hasKeys: boolean }>();
  const copy = async (): Promise<void> => {
    if (singleFile)
      throw new Error('An iframe needs Kubarium on a web server. Save the run as HTML, or save a picture.');
    const recording = sharedRecording(run, title);
    if (!(await mayShare(recording.inputs, 'Anyone who sees the slide'))) return;
    setMade({ text: iframeText(recording, view), view, title, hasKeys: needsItsKeys(recording) });
  };
  const savePicture = async (): Promise<void> => {
    const map = document.querySelector<HTMLElement>(PICTURE);
    if (map === null) throw new Error("The map isn't visible right now.");
    download(`kubarium-${run.view.getState().mode}.png`, await pictureOf(map), 'image/png');
  };
  const button = (label: string, action: () => Promise<void>): ReactNode => (
    <button
      type="button"
      className={app.button}
      onClick={() => void action().catch((error: unknown) => complain(run, error))}
    >
      {label}
    </button>
  );
  return (
    <>
      <div className={`${css.buttons} ${css.part}`}>
        <label>
          For slides
          <select value={view} onChange={({ target }) => isEmbedView(target.value) && setView(target.value)}>
            {Object.entries(EMBED_VIEWS).map(([name, label]) => (
              <option key={name} value={name}>
                {label}
              </option>
            ))}
          </select>
        </label>
        {button('Copy an iframe', copy)}
        {button('Save a picture of the map', savePicture)}
      </div>
      {made?.view === view && made.title === title && (
        <>
          <CopiedText name="HTML for a slide" text={made.text} click={made} />
          {made.hasKeys && (
            <p>
              A real client has used this run, so the frame contains its keys. Start a new cluster before you publish
              it.
            </p>
          )}
        </>
      )}
    </>
  );
}
