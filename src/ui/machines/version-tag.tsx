import type { ReactNode } from 'react';
import type { PartView } from './map-view.ts';
import css from './version-tag.module.css';

/** A component's version in a mixed cluster: filled if it is the newest, and outlined otherwise. Its parent positions it. */
export function VersionTag({ part }: { readonly part: PartView | undefined }): ReactNode {
  if (part?.version === undefined) return null;
  return (
    <small className={css.tag} translate="no" data-version={part.version.isNewest ? 'newest' : 'older'}>
      {part.version.short}
    </small>
  );
}
