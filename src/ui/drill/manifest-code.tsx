import { useEffect, useRef, type ReactNode } from 'react';
import { findKubernetesRelease, IMPLIED_VERSION, RELEASES } from '../../api/releases.ts';
import { onEscape } from '../commands/keyboard.ts';
import { createCode, followRelease, monaco, type Code } from '../editor/monaco.ts';
import { editManifests } from './drill-actions.ts';
import { useDrill } from './drill-store.ts';
import css from './drill.module.css';

const textAt = (path: string): string => useDrill.getState().work?.input.files[path] ?? '';

export function ManifestCode({ path, line }: { readonly path: string; readonly line: number | undefined }): ReactNode {
  const place = useRef<HTMLDivElement>(null);
  const editor = useRef<Code>(undefined);
  const release = useDrill(
    ({ work }) => findKubernetesRelease(work?.input.kubernetesVersion ?? '') ?? RELEASES[IMPLIED_VERSION],
  );
  useEffect(() => {
    if (place.current === null) return undefined;
    const text = textAt(path);
    // The API's schema applies to names that end with `.yaml`.
    const isManifest = text === '' || /^kind: (?!Kustomization|Component)/m.test(text);
    // A template is not valid YAML until it is rendered.
    const isYaml = /\.(?:ya?ml|json)$/.test(path) && !(path.includes('templates/') && text.includes('{{'));
    const uri = monaco.Uri.file(isManifest ? '/drill/manifest.yaml' : '/drill/other');
    const model = monaco.editor.createModel(text, isYaml ? 'yaml' : 'plaintext', uri);
    model.onDidChangeContent(() => editManifests((files) => ({ ...files, [path]: model.getValue() })));
    const code = createCode(place.current);
    editor.current = code;
    code.setModel(model);
    if (line !== undefined) {
      code.setPosition({ lineNumber: line, column: 1 });
      code.revealLineInCenter(line, monaco.editor.ScrollType.Immediate);
    }
    if (text === '' || line !== undefined) code.focus();
    onEscape(place.current, (element) => element.closest('dialog')?.querySelector<HTMLElement>('[data-run]')?.focus());
    return () => {
      code.dispose();
      model.dispose();
    };
  }, [path, line]);
  // Each path and line gets a new editor.
  useEffect(() => followRelease(editor.current, release), [release, path, line]);
  return <div ref={place} className={css.code} />;
}
