import { useState, type ReactNode } from 'react';
import { includesLabels } from '../../api/selector.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import { emitYaml } from '../../lib/yaml/index.ts';
import type { World } from '../../observe/model/world.ts';
import { list, objectOf, partsOfKey, readAs } from '../../observe/store/stored.ts';
import { usePage, useRun } from '../session/use-run.ts';
import app from '../widgets/app.module.css';
import { Boundary, late } from '../widgets/boundary.tsx';
import { Dialog } from '../widgets/dialog.tsx';
import { readManifest } from './manifest-text.ts';
import { changedLines, openWhatIf } from './what-if.ts';
import { settingsOf, withPreset } from './settings.ts';
import css from './what-if.module.css';

const ManifestCode = late(async () => (await import('./manifest-code.tsx')).ManifestCode);

interface Props {
  /** The workload's key in etcd. */
  readonly workload: string;
  readonly close: () => void;
}

function subjectOf(world: World, key: string) {
  const stored = world.objects.get(key);
  const { kind = '' } = objectOf(stored);
  const { spec, metadata } = readAs('deployments', stored);
  const { name, namespace = 'default' } = partsOfKey(key);
  const service = list(world, 'services', namespace).find(
    (each) => each.spec?.selector && includesLabels(each.spec.selector, spec?.template?.metadata?.labels),
  );
  return {
    workload: { kind, name, namespace },
    manifest: { apiVersion: 'apps/v1', kind, metadata: { name, namespace }, spec } as unknown as JsonObject,
    containers: spec?.template?.spec?.containers.map((container) => container.name) ?? [],
    port: service?.spec?.ports?.[0]?.targetPort ?? 80,
    isFromLaptop: metadata?.managedFields?.some(({ manager = '' }) => /^(?:kubectl|helm)/.test(manager)) === true,
  };
}

export function WhatIfDialog({ workload: key, close }: Props): ReactNode {
  const run = useRun();
  const [subject] = useState(() => subjectOf(run.trace.getState().live.model.world, key));
  const { kind, name } = subject.workload;
  return (
    <Dialog title={`What if ${name} were different?`} className={`${app.dialog} ${css.dialog}`} close={close}>
      {subject.isFromLaptop ? (
        <Choices subject={subject} close={close} />
      ) : (
        <>
          <p>
            {kind === ''
              ? 'This workload has been deleted.'
              : `Kubarium can only repeat the run with changes to objects that the laptop’s kubectl or Helm wrote, and this ${kind} came from somewhere else.`}
          </p>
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

function Choices({
  subject,
  close,
}: {
  readonly subject: ReturnType<typeof subjectOf>;
  readonly close: () => void;
}): ReactNode {
  const page = usePage();
  const run = useRun();
  const { workload, manifest, containers, port } = subject;
  const [container, setContainer] = useState(containers[0] ?? '');
  /** The chosen phrase of each setting. */
  const [picks, setPicks] = useState<Readonly<Record<string, string>>>({});
  const [text, setText] = useState<string>();
  const settings = settingsOf(manifest, container, port);
  const picked = settings.flatMap(({ name, presets }) => presets.filter(({ phrase }) => phrase === picks[name]));
  const preset = picked.reduce<Json>(withPreset, manifest);
  const reading = text === undefined ? { manifest: preset } : readManifest(text, manifest);
  const versions = [manifest, 'manifest' in reading ? reading.manifest : manifest] as const;
  const lines = changedLines(versions);
  const compare = (): void => {
    close();
    void openWhatIf(page, run, workload, versions, text === undefined ? picked.map(({ phrase }) => phrase) : []);
  };
  return (
    <>
      <p>Kubarium repeats your actions with and without the change, side by side.</p>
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
              {presets.map(({ phrase }) => (
                <option key={phrase}>{phrase}</option>
              ))}
            </select>
          </label>
        ))
      ) : (
        <Boundary part="The editor">
          <ManifestCode first={emitYaml(preset, 'editor')} onChange={setText} />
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
        {text === undefined && (
          <button
            type="button"
            className={`${app.button} ${css.aside}`}
            onClick={() => setText(emitYaml(preset, 'editor'))}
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
