import { useEffect, useState, type ReactNode } from 'react';
import { copyText } from '../app/copy-text.ts';
import css from './share.module.css';

/** Copies a text to the clipboard. Without permission, the user copies it from the field. */
export function CopiedText({ name, text }: { readonly name: string; readonly text: string }): ReactNode {
  const [copied, setCopied] = useState<string>();
  useEffect(() => {
    copyText(text).then(
      () => setCopied(text),
      () => undefined,
    );
  }, [text]);
  return (
    <div className={css.field}>
      <input readOnly aria-label={name} value={text} onFocus={(event) => event.target.select()} />
      <p role="status">{copied === text ? 'Copied.' : 'Copy it from this field.'}</p>
    </div>
  );
}
