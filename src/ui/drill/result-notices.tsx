import type { ReactNode } from 'react';
import type { DrillResult, SourceLocation } from '../../drill/result.ts';
import css from './drill.module.css';
import { SourceLink } from './source-link.tsx';
import { StatusMark } from './status-mark.tsx';

interface Notice extends SourceLocation {
  readonly mark: 'not-judged' | 'warning' | 'not-applicable';
  readonly label: string;
  readonly text: string;
  readonly id?: string;
  readonly object?: string;
  readonly accepted?: string;
}

/** More of them would push the matrix off the screen. */
const MAX_OPEN_NOTICES = 4;

/** What qualifies the verdict: unjudged objects, warnings, and `accept` entries that are no longer needed. */
export function ResultNotices({ result }: { readonly result: DrillResult }): ReactNode {
  const notices = [
    ...result.unjudged.map((object): Notice => ({ ...object, mark: 'not-judged', label: 'Not judged' })),
    ...result.warnings.map((warning): Notice => ({ ...warning, mark: 'warning', label: 'Warning' })),
    ...result.unusedAccepts.map((entry): Notice => ({ ...entry, mark: 'not-applicable', label: 'Unused accept' })),
  ];
  if (notices.length === 0) return null;
  const items = [
    ...notices.filter(({ accepted }) => accepted === undefined),
    ...notices.filter(({ accepted }) => accepted !== undefined),
  ].map((notice, index) => <Item key={index} {...notice} />);
  const rest = items.slice(MAX_OPEN_NOTICES);
  return (
    <section className={css.notices} aria-label="Warnings and unjudged objects">
      <ul>{items.slice(0, MAX_OPEN_NOTICES)}</ul>
      {rest.length > 0 && (
        <details>
          <summary>{rest.length} more</summary>
          <ul>{rest}</ul>
        </details>
      )}
    </section>
  );
}

function Item({ mark, label, id, object, text, accepted, file, line }: Notice): ReactNode {
  return (
    <li>
      <b>
        <StatusMark status={accepted === undefined ? mark : 'accepted'} /> {label}
      </b>
      <p>
        {object && <b translate="no">{object}: </b>}
        {text} {accepted !== undefined && `Accepted: ${accepted} `}
        <small>
          {id && <code>{id} </code>}
          <SourceLink file={file} line={line} />
        </small>
      </p>
    </li>
  );
}
