import type { ReactNode } from 'react';
import { Icon } from '../base/icons.tsx';

const LABEL = 'Enter or leave full screen';

const toggle = (): void =>
  void (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen());

/** Appears only in a frame, such as a course platform's, because a tab has the browser's own command. */
export function FullScreenButton({ className }: { readonly className: string | undefined }): ReactNode {
  if (window === top || !document.fullscreenEnabled) return null;
  return (
    <button type="button" className={className} aria-label={LABEL} title={LABEL} onClick={toggle}>
      <Icon name="expand" />
    </button>
  );
}
