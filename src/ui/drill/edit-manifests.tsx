import { useState, type ReactNode } from 'react';
import { IMPLIED_VERSION, MINOR_VERSIONS, type MinorVersion } from '../../api/releases.ts';
import { FilePicker } from '../files/files-dialog.tsx';
import { useRun } from '../session/use-run.ts';
import { Boundary, late } from '../widgets/boundary.tsx';
import {
  chooseVersion,
  copyToLaptop,
  editManifests,
  replaceFiles,
  showDrillProblem,
  startDrill,
} from './drill-actions.ts';
import { saveDrillFiles, takeDrillFiles } from './drill-files.ts';
import { useDrill, type DrillWork } from './drill-store.ts';
import css from './drill.module.css';
import { DrillButton, DrillHead, RedactedNote } from './parts.tsx';
import { PathChoice } from './path-choice.tsx';
import { ValuesChoice } from './values-choice.tsx';

const ManifestCode = late(async () => (await import('./manifest-code.tsx')).ManifestCode);

const DRILL_FILE = 'drill.yaml';
const TEMPLATE = `# App behavior that the manifests don't describe. See Help for all fields.
format: kubarium-drill/1
# images:
#   - image: registry.example.com/shop
#     startup: 20s
#     sigterm: 10s
#     request: { cpu: 15ms }
# skip: [zone]
# accept:
#   - { workload: cache, failure: crash, reason: It refills in seconds. }
`;

export function EditManifests({ work }: { readonly work: DrillWork }): ReactNode {
  const run = useRun();
  const { files } = work.input;
  const paths = Object.keys(files);
  const editAt = useDrill((state) => state.editAt);
  const [chosen, choose] = useState(editAt?.file ?? paths.find((one) => /^kind:/m.test(files[one] ?? '')));
  const [copied, setCopied] = useState<object>();
  const path = paths.find((one) => one === chosen) ?? paths[0] ?? 'manifests.yaml';
  const addDrillFile = (): void => {
    editManifests((others) => ({ ...others, [DRILL_FILE]: TEMPLATE }));
    choose(DRILL_FILE);
  };
  return (
    <>
      <DrillHead
        title="The manifests"
        line="You are editing a copy stored in this browser. Press Escape to leave the editor."
      >
        {work.attempt && (
          <DrillButton onClick={() => useDrill.setState({ screen: 'result' })}>Back to the result</DrillButton>
        )}
        <DrillButton isMain data-run onClick={() => void startDrill()}>
          {work.attempt ? 'Run again' : 'Run the drill'}
        </DrillButton>
      </DrillHead>
      {work.attempt?.result?.obstacle && <p className={css.reason}>{work.attempt.result.obstacle.reason}</p>}
      <div className={css.buttons}>
        <select aria-label="File" translate="no" value={path} onChange={({ target }) => choose(target.value)}>
          {paths.map((one) => (
            <option key={one} value={one}>
              {one}
            </option>
          ))}
        </select>
        <FilePicker label="Add files" take={takeDrillFiles} />
        {!paths.includes(DRILL_FILE) && <DrillButton onClick={addDrillFile}>Add a drill file</DrillButton>}
        {paths.length > 1 && (
          <DrillButton onClick={() => replaceFiles(({ [path]: _removed, ...others }) => others)}>
            Remove this file
          </DrillButton>
        )}
        <DrillButton onClick={() => saveDrillFiles(files, work.input)}>Save the files</DrillButton>
        {work.isFromLaptop && (
          <DrillButton
            onClick={() => void copyToLaptop(run, work.input).then(() => setCopied(files), showDrillProblem)}
          >
            Copy to the laptop
          </DrillButton>
        )}
        {!work.isFromLesson && <VersionChoice version={work.input.kubernetesVersion ?? IMPLIED_VERSION} />}
        <small role="status">{copied === files && 'Copied.'}</small>
      </div>
      <RedactedNote input={work.input} />
      <PathChoice input={work.input} />
      <ValuesChoice input={work.input} />
      <Boundary part="The editor" loading={<small>Loading the editor…</small>}>
        {files[path]?.includes('\0') ? (
          <small>This file is binary, so you cannot edit it here.</small>
        ) : (
          <ManifestCode path={path} line={path === editAt?.file ? editAt.line : undefined} />
        )}
      </Boundary>
    </>
  );
}

function VersionChoice({ version }: { readonly version: MinorVersion }): ReactNode {
  return (
    <select
      aria-label="Kubernetes version"
      value={version}
      onChange={({ target }) => chooseVersion(target.value as MinorVersion)}
    >
      {[...new Set([...MINOR_VERSIONS, version])].map((choice) => (
        <option key={choice} value={choice}>
          Kubernetes {choice}
        </option>
      ))}
    </select>
  );
}
