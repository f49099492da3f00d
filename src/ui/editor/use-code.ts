import { useEffect, useLayoutEffect, useRef, type RefObject } from 'react';
import { isJavaScript, KUSTOMIZATIONS } from './apply-command.ts';
import { chartFileOf, fromHome, isValuesFile } from './chart-file.ts';
import type { Files } from '../session/laptop-files.ts';
import { useRelease } from '../session/use-release.ts';
import { useRun } from '../session/use-run.ts';
import { createCode, followRelease, monaco, TEMPLATE_LANGUAGE, type Code } from './monaco.ts';

/** A language of the editor, or `manifest` for YAML that is checked against the API's schema. */
type Syntax = 'manifest' | 'yaml' | 'javascript' | 'plaintext' | typeof TEMPLATE_LANGUAGE;

/** An editor that shows a file's draft, or else its text. Each change of the user becomes the draft. */
export function useCode(
  place: RefObject<HTMLElement | null>,
  path: string,
  text: string,
  syntax: Syntax,
  /** A command that reopens the same file starts afresh. */
  editId: number | undefined,
): RefObject<Code | undefined> {
  const { work } = useRun();
  const code = useRef<Code>(undefined);
  const release = useRelease();
  // Layout effects, so that the editor has its text before the effects of child components use it.
  useLayoutEffect(() => {
    if (place.current === null) return undefined;
    const made = createCode(place.current);
    code.current = made;
    return () => made.dispose();
  }, [place]);
  useEffect(() => followRelease(code.current, release), [release]);
  useLayoutEffect(() => {
    const draft = work.state.getState().drafts.get(path);
    if (draft === text) work.setDraft(path, undefined);
    const model = modelOf(path, draft ?? text, syntax);
    code.current?.setModel(model);
    code.current?.updateOptions({
      ariaLabel: `manifest ${path}. Shift+F6 goes to its buttons, and F8 to the next problem.`,
    });
    const changes = model.onDidChangeContent(() => {
      const value = model.getValue();
      work.setDraft(path, value === text ? undefined : value);
    });
    // The draft now has another name, which leaves the file's own text.
    const stopFollowing = work.state.subscribe(({ drafts }, before) => {
      const hasMoved = editId === undefined && before.drafts.has(path) && !drafts.has(path);
      if (hasMoved && model.getValue() !== text) model.setValue(text);
    });
    return () => {
      changes.dispose();
      stopFollowing();
    };
  }, [work, path, text, syntax, editId]);
  return code;
}

/** The temporary files of commands have absolute paths, and hold manifests. */
export function syntaxOf(path: string, files: Files): Syntax {
  const role = chartFileOf(fromHome(path), files)?.role;
  if (role === 'template' || role === 'helper' || role === 'notes') return TEMPLATE_LANGUAGE;
  if (isJavaScript(path)) return 'javascript';
  if (!/\.ya?ml$|^\//.test(path)) return 'plaintext';
  const isKustomization = KUSTOMIZATIONS.includes(path.slice(path.lastIndexOf('/') + 1));
  return isKustomization || role !== undefined || isValuesFile(fromHome(path), files) ? 'yaml' : 'manifest';
}

/** The schema applies to names that end with `.yaml`. */
function modelOf(path: string, text: string, syntax: Syntax): monaco.editor.ITextModel {
  const language = syntax === 'manifest' ? 'yaml' : syntax;
  const ending = syntax === 'manifest' ? '.yaml' : `.${syntax}.unchecked`;
  const uri = monaco.Uri.file(`/home/user/${path.replace(/^\/+/, '')}${ending}`);
  const model = monaco.editor.getModel(uri) ?? monaco.editor.createModel(text, language, uri);
  if (model.getValue() !== text) model.setValue(text);
  return model;
}
