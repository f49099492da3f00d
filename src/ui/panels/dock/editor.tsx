import { useEffect, useEffectEvent, useRef, useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { samples } from '../../../cli/terminal/samples/index.ts';
import { CHANGED, hasChanged, objectWithUid, uidIn } from '../../graph/editing/edited-version.ts';
import { useTheme } from '../../app/theme.ts';
import { useRun, useView } from '../../session/use-run.ts';
import { runInTerminal } from '../../session/terminal-lines.ts';
import { objectOf } from '../../stores/parse.ts';
import { useSlowTick } from '../../stores/use-world.ts';
import css from './dock.module.css';
import { createCode, defineThemes, monaco, type Code } from './monaco.ts';

/** A text that a command in a terminal wants to edit. */
interface EditRequest {
  readonly session: number;
  readonly path: string;
  readonly text: string;
}

/** Saved files of this run, over the laptop's samples. */
let saved = new Map<string, string>(Object.entries(samples));
const NEW_FILE = 'new.yaml';

/** Edits the laptop's manifests with completion and checks by the API's schema. */
export function YamlEditor({ front }: { readonly front: boolean }): ReactNode {
  const run = useRun();
  const place = useRef<HTMLDivElement>(null);
  const code = useRef<Code>(undefined);
  const theme = useTheme();
  const [file, setFile] = useState('web.yaml');
  const [edit, setEdit] = useState<EditRequest>();
  const [tools, setTools] = useState<HTMLElement>();

  useEffect(() => {
    if (place.current === null) return undefined;
    // A new run has a new laptop without the old files.
    saved = new Map(Object.entries(samples));
    const made = createCode(place.current);
    code.current = made;
    setTools(document.getElementById('editor-tools') ?? undefined);
    show(made, 'web.yaml', saved.get('web.yaml') ?? '');
    return () => made.dispose();
  }, []);
  const shown = useRef(file);
  useEffect(() => {
    shown.current = file;
  }, [file]);
  useEffect(() => {
    run.terminals.answerWith({
      edit({ path, text }, session) {
        if (code.current?.getModel()?.uri.path.endsWith(`/${shown.current}`) === true)
          keep(code.current, shown.current);
        setEdit({ session, path, text });
        run.view.getState().set({ left: { kind: 'editor' }, edited: true });
        if (code.current !== undefined) show(code.current, path, text);
      },
    });
  }, [run]);
  useEffect(() => {
    if (place.current !== null) defineThemes(place.current);
  }, [theme]);
  useEffect(() => {
    if (front) code.current?.layout();
  }, [front]);

  const open = (name: string): void => {
    if (code.current === undefined) return;
    keep(code.current, file);
    setFile(name);
    show(code.current, name, saved.get(name) ?? '');
  };
  const wanted = useView(({ left }) => (left.kind === 'editor' && left.file !== undefined ? left : undefined));
  const openWanted = useEffectEvent(open);
  useEffect(() => {
    if (wanted?.file !== undefined) openWanted(wanted.file);
  }, [wanted]);
  const save = async (): Promise<void> => {
    const text = code.current?.getValue() ?? '';
    saved.set(file, text);
    await run.control.file(file, text);
  };
  const apply = async (): Promise<void> => {
    await save();
    runInTerminal(run, [`kubectl apply -f ${file}`]);
  };
  const finish = (text: string | undefined): void => {
    if (edit !== undefined) void run.control.answer(edit.session, text);
    if (edit !== undefined) run.view.getState().set({ left: { kind: 'terminal', session: edit.session } });
    setEdit(undefined);
    if (code.current !== undefined) show(code.current, file, saved.get(file) ?? '');
  };

  return (
    <>
      <div ref={place} className={css.fill} data-editor={file} />
      {front &&
        tools !== undefined &&
        createPortal(
          edit === undefined ? (
            <FileTools file={file} open={open} save={() => void save()} apply={() => void apply()} />
          ) : (
            <>
              <ChangeNote text={edit.text} />
              <span className={css.where}>{edit.path}</span>
              <button type="button" className={css.apply} onClick={() => finish(undefined)}>
                Close
              </button>
              <button type="button" className={css.apply} onClick={() => finish(code.current?.getValue() ?? '')}>
                Save and close
              </button>
            </>
          ),
          tools,
        )}
    </>
  );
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
  readonly open: (name: string) => void;
  readonly save: () => void;
  readonly apply: () => void;
}

function FileTools({ file, open, save, apply }: ToolProps): ReactNode {
  const [naming, setNaming] = useState(false);
  const files = [...new Set([...saved.keys(), file])].sort();
  if (naming)
    return (
      <input
        aria-label="name of the new file"
        autoFocus
        defaultValue={NEW_FILE}
        onKeyDown={(event) => {
          if (event.key === 'Escape') setNaming(false);
          if (event.key !== 'Enter') return;
          const name = event.currentTarget.value.trim().replaceAll(/[^\w./-]/g, '-');
          setNaming(false);
          if (name !== '') open(name.endsWith('.yaml') || name.endsWith('.yml') ? name : `${name}.yaml`);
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
          <option key={name}>{name}</option>
        ))}
        <option value="">new file…</option>
      </select>
      <button type="button" className={css.apply} onClick={save}>
        Save
      </button>
      <button type="button" className={css.apply} onClick={apply}>
        Apply
      </button>
    </>
  );
}

function keep(code: Code, file: string): void {
  saved.set(file, code.getValue());
}

function show(code: Code, file: string, text: string): void {
  const uri = monaco.Uri.parse(`file:///home/user/${file.replace(/^\/+/, '')}${/\.ya?ml$/.test(file) ? '' : '.yaml'}`);
  const model = monaco.editor.getModel(uri) ?? monaco.editor.createModel(text, 'yaml', uri);
  if (model.getValue() !== text) model.setValue(text);
  code.setModel(model);
}
