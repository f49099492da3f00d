// Asks before a run shares a Secret that may be a real one.
import { createRoot } from 'react-dom/client';
import { listed } from '../../observe/selectors/words.ts';
import type { InputAction } from '../../sim/session.ts';
import app from '../widgets/app.module.css';
import { Dialog } from '../widgets/dialog.tsx';
import { importedSecrets, inputsInLesson, type ImportedSecret } from './imported-secrets.ts';

const MAX_NAMES = 5;

/** Resolves to false if the user wants to keep the Secrets in these inputs private. */
export const mayShare = async (inputs: readonly InputAction[], audience = 'Any recipient'): Promise<boolean> =>
  askAboutSecrets(await importedSecrets(inputs), audience);

export const mayShareLessons = (texts: readonly string[], audience?: string): Promise<boolean> =>
  mayShare(texts.flatMap(inputsInLesson), audience);

const STAYS_IN_RUN = "Deleting a Secret or its file doesn't remove it from the run.";

/** `audience` starts a sentence. The dialog has its own root, because classes outlive the page's components. */
export async function askAboutSecrets(
  secrets: readonly ImportedSecret[],
  audience: string,
  advice = STAYS_IN_RUN,
): Promise<boolean> {
  if (secrets.length === 0) return true;
  const place = document.body.appendChild(document.createElement('div'));
  const root = createRoot(place);
  const isAllowed = await new Promise<boolean>((answer) => {
    const button = (label: string, value: boolean, look = '') => (
      <button type="button" className={`${app.button} ${look}`} onClick={() => answer(value)}>
        {label}
      </button>
    );
    root.render(
      <Dialog title="Share your Secrets?" className={app.dialog} close={() => answer(false)}>
        <p>
          {audience} can read the Secrets in{' '}
          <b translate="no">{listed([...new Set(secrets.map(({ name }) => name))], MAX_NAMES)}</b>. {advice}
        </p>
        <div className={app.row}>
          {button("Don't share", false, app.main)}
          {button('Share anyway', true)}
        </div>
      </Dialog>,
    );
  });
  // Closing it before it is removed returns the focus to the opener.
  place.querySelector('dialog')?.close();
  root.unmount();
  place.remove();
  return isAllowed;
}
