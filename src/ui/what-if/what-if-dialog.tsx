import { useState, type ReactNode } from 'react';
import { BUDGET, EXTRA_NODE } from '../../course/experiment/snapshot-what-if.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import { emitYaml } from '../../lib/yaml/index.ts';
import { usePage, useRun } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import { Boundary, late } from '../widgets/boundary.tsx';
import { Dialog } from '../widgets/dialog.tsx';
import { readManifest } from './manifest-text.ts';
import { changedLines, openWhatIf } from './what-if.ts';
import { withPreset } from './settings.ts';
import { subjectOf, type Subject } from './subject.ts';
import css from './what-if.module.css';

const ManifestCode = late(async () => (await import('./manifest-code.tsx')).ManifestCode);

interface Props {
  /** The etcd key of a workload or, in a snapshot run, of a Node or a PodDisruptionBudget. */
  readonly about: string;
  readonly close: () => void;
}

export function WhatIfDialog({ about, close }: Props): ReactNode {
  const run = useRun();
  const [subject] = useState(() => subjectOf(run.trace.getState().live.model.world, run.options.topology, about));
  return (
    <Dialog title={subject.title} className={`${app.dialog} ${css.dialog}`} close={close}>
      {subject.refusal === undefined ? (
        <Choices subject={subject} close={close} />
      ) : (
        <>
          <p>{subject.refusal} </p>
          <div className={app.row}>
            <button type="button" className={app.button} onClick={close}>
              Close
            </button>
          </div>
        </>
      )}
    </Dialog>
  );
}

function Choices({ subject, close }: { readonly subject: Subject; readonly close: () => void }): ReactNode {
  const page = usePage();
  const run = useRun();
  const { workload, manifest, containers } = subject;
  const [container, setContainer] = useState(containers[0] ?? '');
  /** The chosen phrase of each setting. */
  const [picks, setPicks] = useState<Readonly<Record<string, string>>>(subject.picks);
  const [text, setText] = useState<string>();
  const settings = subject.settings(container);
  const picked = settings.flatMap(({ name, presets }) => presets.filter(({ phrase }) => phrase === picks[name]));
  const preset = picked.reduce<Json>(withPreset, manifest) as JsonObject;
  // The editor shows only the workload, so the budget and the node keep their picks.
  const { [BUDGET]: _budget, [EXTRA_NODE]: _node, ...own } = preset;
  const reading = text === undefined ? { manifest: own } : readManifest(text, own, subject.mistakeIn);
  const edited = 'manifest' in reading ? { ...preset, ...(reading.manifest as JsonObject) } : manifest;
  const versions = [manifest, edited] as const;
  const lines = changedLines(versions);
  const compare = (): void => {
    close();
    void openWhatIf(page, run, workload, versions, text === undefined ? picked.map(({ phrase }) => phrase) : []);
  };
  return (
    <>
      <p>Kubarium repeats your actions with and without the change, side by side. {subject.note}</p>
      {text === undefined && containers.length > 1 && (
        <label>
          Container
          <select value={container} onChange={({ target }) => setContainer(target.value)}>
            {containers.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </label>
      )}
      {text === undefined ? (
        settings.map(({ name, now, presets }) => (
          <label key={name} data-changed={Boolean(picks[name])}>
            {name}
            <select value={picks[name] ?? ''} onChange={({ target }) => setPicks({ ...picks, [name]: target.value })}>
              <option value="">as it is: {now}</option>
              {presets.map(({ phrase, label = phrase }) => (
                <option key={phrase} value={phrase}>
                  {label}
                </option>
              ))}
            </select>
          </label>
        ))
      ) : (
        <Boundary part="The editor">
          <ManifestCode first={emitYaml(own, 'editor')} onChange={setText} />
        </Boundary>
      )}
      <div className={css.lines} role="status" tabIndex={0} aria-label="changed fields">
        {'mistake' in reading && <span data-kind="removed">{reading.mistake}</span>}
        {'manifest' in reading && lines.length === 0 && <span>Nothing is different yet.</span>}
        {lines.map(({ kind, text: line }, i) => (
          <span key={i} data-kind={kind} translate="no">
            {kind === 'added' ? '+' : '-'} {line}
          </span>
        ))}
      </div>
      <div className={app.row}>
        {text === undefined && workload !== undefined && (
          <button
            type="button"
            className={`${app.button} ${css.aside}`}
            onClick={() => setText(emitYaml(own, 'editor'))}
          >
            Edit the YAML
          </button>
        )}
        <button type="button" className={app.button} onClick={close}>
          Cancel
        </button>
        <button type="button" className={`${app.button} ${app.main}`} disabled={lines.length === 0} onClick={compare}>
          Compare
        </button>
      </div>
    </>
  );
}
