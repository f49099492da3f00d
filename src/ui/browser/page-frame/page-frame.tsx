// Shows a stranger's HTML. docs/design/browser.md explains the defences.
import { useEffect, useEffectEvent, useMemo, useRef, useState, type ReactNode, type RefObject } from 'react';
import { memoize } from '../../../lib/memoize.ts';
import SCRIPT from './frame-script.js?raw';
import { readFrameMessage, type PageInput } from './messages.ts';
import css from './page-frame.module.css';
import { sanitizePage } from './sanitize.ts';
import { FRAME_SCRIPT_HASH } from './script-hash.ts';

interface Props {
  /** Untrusted. */
  readonly html: string;
  /** The frame's accessible name. */
  readonly title: string;
  /** While this stays the same, new HTML keeps the scroll position, the focus and what the user has typed. */
  readonly url?: string;
  readonly onInput: (input: PageInput) => void;
}

const POLICY = `default-src 'none'; script-src ${FRAME_SCRIPT_HASH}; style-src 'unsafe-inline'; img-src data:; form-action 'none'; base-uri 'none'`;

/** A page can override these. They fit wide content, such as nginx's page, into the narrow pane. */
const DEFAULT_STYLE = `@layer kubarium {
  html { font-family: system-ui, sans-serif }
  body, img, svg, input { max-width: 100% }
}`;

/** The frame loads only this document, so pages add nothing to the real tab's history. */
const FRAME_DOCUMENT = `<!doctype html><meta http-equiv="Content-Security-Policy" content="${POLICY}">
<style>${DEFAULT_STYLE}</style><script>${SCRIPT}</script>
<p>Kubarium can't show this page, because this site's Content Security Policy lacks ${FRAME_SCRIPT_HASH} in script-src.`;

/** A page that reloads every second alternates between a few texts, one for each Pod. */
const sanitizeOnce = memoize(sanitizePage, 32);
const MAX_REMEMBERED = 32_000;

export function PageFrame({ html, title, url = '', onInput }: Props): ReactNode {
  const frame = useRef<HTMLIFrameElement>(null);
  const [loads, setLoads] = useState(0);
  const [refused, setRefused] = useState<{ url: string; problem: string }>();
  const sanitized = useMemo(() => (html.length <= MAX_REMEMBERED ? sanitizeOnce : sanitizePage)(html), [html]);
  useEffect(() => {
    // An opaque origin has no name to address.
    if (loads > 0) frame.current?.contentWindow?.postMessage({ html: sanitized, url }, '*');
  }, [loads, sanitized, url]);
  const receive = useEffectEvent(({ source, data }: MessageEvent) => {
    const message = source !== null && source === frame.current?.contentWindow ? readFrameMessage(data) : undefined;
    if (message === undefined) return;
    setRefused(message.do === 'refuse' ? { url, problem: message.problem } : undefined);
    if (message.do === 'key') {
      const init = { ...message, ctrlKey: message.key === 'k', bubbles: true, cancelable: true };
      frame.current?.dispatchEvent(new KeyboardEvent('keydown', init));
    } else if (message.do !== 'refuse') onInput(message);
  });
  useEffect(() => {
    const listener = (event: MessageEvent): void => receive(event);
    addEventListener('message', listener);
    return () => removeEventListener('message', listener);
  }, []);
  useDragsAcross(frame);
  return (
    <div className={css.area}>
      {refused?.url === url && <p role="alert">{refused.problem}</p>}
      <iframe
        ref={frame}
        title={title}
        sandbox="allow-scripts allow-forms"
        srcDoc={FRAME_DOCUMENT}
        onLoad={() => setLoads((count) => count + 1)}
      />
    </div>
  );
}

/** A frame swallows pointer events, so it ignores them during a drag that began outside it. */
function useDragsAcross(frame: RefObject<HTMLIFrameElement | null>): void {
  useEffect(() => {
    const update = ({ type, buttons }: MouseEvent): void => {
      const isDragging = type === 'dragenter' || (type !== 'drop' && buttons !== 0);
      frame.current?.toggleAttribute('data-dragging', isDragging);
    };
    const listening = new AbortController();
    for (const type of ['pointerdown', 'pointermove', 'pointerup', 'pointercancel', 'dragenter', 'drop'] as const)
      addEventListener(type, update, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [frame]);
}
