import { useEffect, useMemo, useRef, useState, type ReactNode, type RefObject } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { initialVersion } from '../session/use-release.ts';
import { samplesFor } from '../../cli/terminal/samples/index.ts';
import { applyCommand } from './apply-command.ts';
import { chartFileOf, fromHome } from './chart-file.ts';
import { ChartPreview } from './chart-preview.tsx';
import { answerEdit, bufferOf, typeKeys, useHandover, useOpenEdit } from './command-edit.ts';
import layout from './editor.module.css';
import { CHANGED, hasChanged, objectWithUid, uidIn } from './edited-version.ts';
import { definitionsIn } from '../../observe/selectors/custom-resources.ts';
import { useTheme } from '../base/theme.ts';
import { visibleFiles, type Files } from '../session/laptop-files.ts';
import { useRun, useTrace, useView } from '../session/use-run.ts';
import { runInTerminal } from '../session/terminal-lines.ts';
import { objectOf } from '../../observe/store/stored.ts';
import { useSlowTick } from '../session/use-world.ts';
import { Boundary, late } from '../widgets/boundary.tsx';
import css from '../widgets/panes/dock.module.css';
import { defineThemes, setCustomKinds, type Code } from './monaco.ts';
import { syntaxOf, useCode } from './use-code.ts';
import type { VimConnection } from './vim/connect.ts';

const VimStatusLine = late(async () => (await import('./vim/status-line.tsx')).VimStatusLine);

const NEW_FILE = 'new.yaml';
/** Tools keep their data in these folders. */
const HIDDEN_FOLDER = /(?:^|\/)\.[^/]*\//;

/** Edits the laptop's files. Manifests get completion and checks by the API's schema. */
export function YamlEditor({ front }: { readonly front: boolean }): ReactNode {
  const run = useRun();
  const place = useRef<HTMLDivElement>(null);
  const theme = useTheme();
  const edit = useOpenEdit();
  const vimRef = useRef<VimConnection>(undefined);
  const [tools, setTools] = useState<HTMLElement>();
  const [file, setFile] = useOpenFile();
  const disk = useStore(run.work.state, (state) => state.files);
  const drafts = useStore(run.work.state, (state) => state.drafts);
  const texts = useStore(run.work.state, (state) => state.sampleTexts);
  const files = useMemo(() => visibleFiles(disk, samplesFor(initialVersion(run), texts)), [disk, run, texts]);
  const { path, text: saved } = edit === undefined ? { path: file, text: files.get(file) ?? '' } : bufferOf(edit);
  const source = drafts.get(path)?.concat(edit?.vim === undefined ? '' : '\n') ?? edit?.text ?? saved;
  const code = useCode(place, path, saved, syntaxOf(path, files), edit?.id);
  const chartFile = useMemo(() => chartFileOf(fromHome(path), files), [path, files]);
  const [showsPreview, setShowsPreview] = useState(true);
  useCustomKinds();
  useRequestedLine(code, path);

  useEffect(() => {
    if (place.current === null) return;
    setTools(document.getElementById('editor-tools') ?? undefined);
  }, [run]);
  useEffect(() => {
    if (place.current !== null) defineThemes(place.current);
  }, [theme]);
  useEffect(() => {
    if (front) code.current?.layout();
  }, [front, code]);

  const save = (): Promise<boolean> => run.control.file(file, drafts.get(file) ?? files.get(file) ?? '');
  const command = applyCommand(file, files, drafts.get(file));
  const apply = async (): Promise<void> => {
    if (command !== undefined && (await save())) runInTerminal(run, [command], { usesContext: true });
  };
  const finish = (saves: boolean): void => {
    if (vimRef.current !== undefined) vimRef.current.close(saves);
    else if (edit !== undefined) void answerEdit(run, edit, saves ? source : undefined);
  };
  // git tells binary files by this too.
  const isBinary = (name: string): boolean => name.endsWith('.tgz') || files.get(name)?.includes('\0') === true;
  const names = [...files.keys(), ...drafts.keys()].filter(
    (name) => !HIDDEN_FOLDER.test(name) && !name.startsWith('//') && !isBinary(name),
  );
  const previewButton = chartFile !== undefined && <PreviewButton isOn={showsPreview} set={setShowsPreview} />;

  return (
    <>
      <div className={layout.editor}>
        <div className={layout.split}>
          <div ref={place} data-editor={file} />
          {front && showsPreview && chartFile !== undefined && (
            <ChartPreview key={path} file={chartFile} files={files} drafts={drafts} source={source} editor={code} />
          )}
        </div>
        {edit !== undefined && (
          <Boundary key={edit.id} part="vim">
            {edit.vim === undefined ? (
              <Nano session={edit.session} front={front} code={code} />
            ) : (
              <VimStatusLine edit={edit} front={front} code={code} vimRef={vimRef} />
            )}
          </Boundary>
        )}
      </div>
      {front &&
        tools !== undefined &&
        createPortal(
          edit === undefined ? (
            <>
              <FileTools
                file={file}
                names={names}
                drafts={drafts}
                open={setFile}
                save={() => void save()}
                command={command}
                apply={() => void apply()}
              />
              {previewButton}
            </>
          ) : (
            <>
              <ChangeNote text={edit.text} />
              <span translate="no" className={css.where}>
                {edit.path}
              </span>
              {previewButton}
              <button type="button" className={css.apply} onClick={() => finish(false)}>
                Close
              </button>
              <button type="button" className={css.apply} onClick={() => finish(true)}>
                Save and close
              </button>
            </>
          ),
          tools,
        )}
    </>
  );
}

function Nano(props: {
  readonly session: number;
  readonly front: boolean;
  readonly code: RefObject<Code | undefined>;
}): ReactNode {
  useHandover(props.session, props.front, props.code, typeKeys);
  return null;
}

function PreviewButton({ isOn, set }: { readonly isOn: boolean; readonly set: (isOn: boolean) => void }): ReactNode {
  return (
    <button type="button" className={`${css.apply} ${layout.toggle}`} aria-pressed={isOn} onClick={() => set(!isOn)}>
      Preview
    </button>
  );
}

/** Selects the line that another panel has asked for. */
function useRequestedLine(code: RefObject<Code | undefined>, path: string): void {
  const request = useView((view) => view.fileRequest);
  useEffect(() => {
    const line = request?.file === path ? request.line : undefined;
    if (line === undefined) return;
    code.current?.layout();
    code.current?.setSelection({ startLineNumber: line, startColumn: 1, endLineNumber: line, endColumn: Infinity });
    code.current?.revealLineInCenter(line);
    code.current?.focus();
  }, [code, path, request]);
}

function useCustomKinds(): void {
  const definitions = useTrace(({ model }) => definitionsIn(model.world));
  useEffect(() => setCustomKinds(definitions), [definitions]);
}

/** The user chooses the file, and so do other panels. The editor starts with a draft, if there is one. */
function useOpenFile(): readonly [string, (file: string) => void] {
  const { work } = useRun();
  const set = useView((view) => view.set);
  const chosen = useView((view) => view.fileRequest?.file);
  const file =
    chosen ?? [...work.state.getState().drafts.keys()].findLast((path) => !path.startsWith('/')) ?? 'web.yaml';
  useEffect(() => void (chosen ?? set({ fileRequest: { file } })), [chosen, file, set]);
  return [file, (next) => set({ fileRequest: { file: next } })];
}

/** Warns if the object of a `kubectl edit` changes meanwhile. */
function ChangeNote({ text }: { readonly text: string }): ReactNode {
  const run = useRun();
  useSlowTick(10);
  const uid = uidIn(text);
  const stored = uid === undefined ? undefined : objectWithUid(run.trace.getState().live.model.world, uid);
  if (stored === undefined) return null;
  const { generation } = objectOf(stored).metadata ?? {};
  if (!hasChanged(text, { generation, resourceVersion: String(stored.revision) })) return null;
  return (
    <b className={css.changed} role="status">
      {CHANGED}
    </b>
  );
}

interface ToolProps {
  readonly file: string;
  readonly names: readonly string[];
  readonly drafts: Files;
  readonly open: (name: string) => void;
  readonly save: () => void;
  readonly command: string | undefined;
  readonly apply: () => void;
}

function FileTools({ file, names, drafts, open, save, command, apply }: ToolProps): ReactNode {
  const [naming, setNaming] = useState(false);
  const files = [...new Set([...names, file])].sort();
  if (naming)
    return (
      <input
        aria-label="name of the new file"
        autoFocus
        defaultValue={NEW_FILE}
        onKeyDown={(event) => {
          if (event.key !== 'Enter') return;
          const name = event.currentTarget.value.trim().replaceAll(/[^\w./-]/g, '-');
          setNaming(false);
          if (name !== '') open(/\.\w+$|Dockerfile$/.test(name) ? name : `${name}.yaml`);
        }}
        onBlur={() => setNaming(false)}
      />
    );
  return (
    <>
      <select
        aria-label="file"
        value={file}
        onChange={(event) => (event.target.value === '' ? setNaming(true) : open(event.target.value))}
      >
        {files.map((name) => (
          <option translate="no" key={name} value={name}>
            {drafts.has(name) ? `${name} (not saved)` : name}
          </option>
        ))}
        <option value="">new file…</option>
      </select>
      <button type="button" className={css.apply} onClick={save}>
        Save
      </button>
      {command !== undefined && (
        <button type="button" className={css.apply} title={`Saves the file and types:\n${command}`} onClick={apply}>
          Apply
        </button>
      )}
    </>
  );
}
