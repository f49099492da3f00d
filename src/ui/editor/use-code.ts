import { useEffect, useRef, type RefObject } from 'react';
import { isJavaScript, KUSTOMIZATIONS } from './apply-command.ts';
import { useRun } from '../session/use-run.ts';
import { createCode, monaco, type Code } from './monaco.ts';

/** An editor that shows a file's draft, or else its text. Each change of the user becomes the draft. */
export function useCode(place: RefObject<HTMLElement | null>, path: string, text: string): RefObject<Code | undefined> {
  const { work } = useRun();
  const code = useRef<Code>(undefined);
  useEffect(() => {
    if (place.current === null) return undefined;
    const made = createCode(place.current);
    code.current = made;
    return () => made.dispose();
  }, [place]);
  useEffect(() => {
    const draft = work.state.getState().drafts.get(path);
    if (draft === text) work.setDraft(path, undefined);
    const model = modelOf(path, draft ?? text);
    code.current?.setModel(model);
    const changes = model.onDidChangeContent(() => {
      const value = model.getValue();
      work.setDraft(path, value === text ? undefined : value);
    });
    return () => changes.dispose();
  }, [work, path, text]);
  return code;
}

/** The schema applies to names that end with `.yaml`. The temporary files of commands have absolute paths, and hold manifests. */
function modelOf(path: string, text: string): monaco.editor.ITextModel {
  const isYaml = /\.ya?ml$|^\//.test(path) && !isJavaScript(path);
  const language = isYaml ? 'yaml' : isJavaScript(path) ? 'javascript' : 'plaintext';
  const isKustomization = KUSTOMIZATIONS.includes(path.slice(path.lastIndexOf('/') + 1));
  const ending = isKustomization ? '.unchecked' : isYaml && !path.endsWith('.yaml') ? '.yaml' : '';
  const name = `${path.replace(/^\/+/, '')}${ending}`;
  const uri = monaco.Uri.file(`/home/user/${name}`);
  const model = monaco.editor.getModel(uri) ?? monaco.editor.createModel(text, language, uri);
  if (model.getValue() !== text) model.setValue(text);
  return model;
}
