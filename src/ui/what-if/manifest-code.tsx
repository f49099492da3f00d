import { useEffect, useRef, type ReactNode } from 'react';
import { createCode, followRelease, monaco } from '../editor/monaco.ts';
import { useRelease } from '../session/use-release.ts';
import css from './what-if.module.css';

interface Props {
  readonly first: string;
  readonly onChange: (text: string) => void;
}

export function ManifestCode({ first, onChange }: Props): ReactNode {
  const place = useRef<HTMLDivElement>(null);
  const release = useRelease();
  useEffect(() => {
    if (place.current === null) return undefined;
    const model = monaco.editor.createModel(first, 'yaml', monaco.Uri.file('/what-if.yaml'));
    const code = createCode(place.current, { model, ariaLabel: 'manifest. Ctrl+M lets Tab leave the editor.' });
    model.onDidChangeContent(() => onChange(model.getValue()));
    followRelease(code, release);
    code.focus();
    return () => {
      code.dispose();
      model.dispose();
    };
  }, [first, onChange, release]);
  return <div ref={place} className={css.code} />;
}
