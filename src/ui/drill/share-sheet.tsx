import { useMemo, useState, type ReactNode } from 'react';
import type { DrillInput } from '../../drill/result.ts';
import { MAX_LINK_LENGTH } from '../../lib/sealed-text.ts';
import { thousands } from '../../observe/selectors/time-text.ts';
import { CopiedText } from '../share/copied-text.tsx';
import app from '../widgets/app.module.css';
import { linkWith } from '../base/single-file.ts';
import { saveDrillFiles } from './drill-files.ts';
import { filesWithCredentials, sealDrill } from './stored-manifests.ts';
import css from './drill.module.css';
import { DrillButton, DrillSheet } from './parts.tsx';
import { inputWithoutSecrets } from './without-secrets.ts';
import { fewNames } from './words.ts';

export function ShareSheet({ input, close }: { readonly input: DrillInput; readonly close: () => void }): ReactNode {
  const shared = inputWithoutSecrets(input);
  const sealed = useMemo(() => sealDrill(shared), [shared]);
  const link = sealed && linkWith(`drill=${sealed}`, './');
  const secrets = filesWithCredentials({ ...shared.files, '--set': shared.helm?.set?.join() ?? '' });
  const [click, setClick] = useState<object>();
  return (
    <DrillSheet title="Share this drill" close={close}>
      <p>
        {link === undefined
          ? 'These files are too large for a link, so send them directly.'
          : `The link contains the text of ${fewNames(Object.keys(input.files))}. Opening it runs the same drill.`}
        {link !== undefined &&
          shared.redacted &&
          ` The values of Secrets are replaced in ${fewNames(shared.redacted)}.`}
      </p>
      {link !== undefined && link.length > MAX_LINK_LENGTH && (
        <p>
          It is {thousands(link.length)} characters long. Chat and email apps may truncate links longer than{' '}
          {thousands(MAX_LINK_LENGTH)}, so sending the files is more reliable.
        </p>
      )}
      {secrets.length > 0 && (
        <p className={app.problem} role="alert">
          {fewNames(secrets)} may contain passwords outside of Secrets. Those aren't replaced, so any recipient can read
          them.
        </p>
      )}
      <div className={css.buttons}>
        {link !== undefined && (
          <DrillButton isMain={secrets.length === 0} onClick={() => setClick({})}>
            {secrets.length > 0 ? 'Copy the link anyway' : 'Copy the link'}
          </DrillButton>
        )}
        <DrillButton onClick={() => saveDrillFiles(input.files, input)}>Save the files</DrillButton>
      </div>
      {link !== undefined && click && <CopiedText name="Link to this drill" text={link} click={click} />}
    </DrillSheet>
  );
}
