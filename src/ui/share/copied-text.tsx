import { useEffect, useState, type ReactNode } from 'react';
import { copyText } from '../base/copy-text.ts';
import css from './share.module.css';

interface Props {
  readonly name: string;
  readonly text: string;
  /** A new object for each click, because each click must copy again. */
  readonly click: object;
}

/** Copies a text to the clipboard. Without permission, the user copies it from the field. */
export function CopiedText({ name, text, click }: Props): ReactNode {
  const [copied, setCopied] = useState<object>();
  useEffect(() => {
    copyText(text).then(
      () => setCopied(click),
      () => undefined,
    );
  }, [text, click]);
  return (
    <div className={css.field}>
      <input readOnly aria-label={name} value={text} onFocus={(event) => event.target.select()} />
      <p role="status">
        {copied === click ? 'Copied.' : 'Copy it from this field.'}
        {text.startsWith('#') &&
          ' Your file has no public address, so others add this to the end of their own Kubarium address.'}
      </p>
    </div>
  );
}
