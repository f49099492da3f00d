// A site that serves the file can add its own Content Security Policy, as OpenOlat and Canvas do.
import { blobUrl } from './modules.ts';

/** The sources that the page can't start without. Our own policy allows them all. */
const NEEDS = [
  { directive: 'script-src', blockedURI: 'blob', what: 'scripts' },
  { directive: 'worker-src', blockedURI: 'blob', what: 'workers' },
  { directive: 'style-src', blockedURI: 'inline', what: 'styles' },
];
/** A violation's event can arrive after the failure that it explains. */
const EVENT_DELAY_MS = 200;

/** Tries each source, and returns what to tell the user if the site's policy blocks any. */
export async function hostPolicyProblem(): Promise<string | undefined> {
  if (location.protocol === 'file:') return undefined;
  const violations: SecurityPolicyViolationEvent[] = [];
  const collect = (event: SecurityPolicyViolationEvent): void => {
    if (event.disposition === 'enforce') violations.push(event);
  };
  addEventListener('securitypolicyviolation', collect);
  const results = await Promise.allSettled([import(/* @vite-ignore */ blobUrl('')), tryWorker(), tryStyle()]);
  if (results.some(({ status }) => status === 'rejected'))
    await new Promise((resolve) => setTimeout(resolve, EVENT_DELAY_MS));
  removeEventListener('securitypolicyviolation', collect);
  const blocked = NEEDS.filter(({ directive, blockedURI }) =>
    violations.some(
      (event) => event.effectiveDirective.startsWith(directive) && event.blockedURI.startsWith(blockedURI),
    ),
  );
  if (blocked.length === 0) return undefined;
  return (
    `This site's Content Security Policy blocks Kubarium's ${blocked.map(({ what }) => what).join(' and ')}. ` +
    "Ask your teacher or the site's administrator to allow blob: and 'wasm-unsafe-eval' in script-src, blob: in worker-src, " +
    "and 'unsafe-inline' in style-src. A downloaded copy can't report a score to a course."
  );
}

function tryWorker(): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const worker = new Worker(blobUrl('postMessage(0);close()'));
    worker.onmessage = resolve;
    worker.onerror = reject;
  });
}

async function tryStyle(): Promise<void> {
  const style = document.head.appendChild(Object.assign(document.createElement('style'), { textContent: 'a{}' }));
  if (style.sheet === null) throw new Error('The style sheet was blocked.');
  style.remove();
}
