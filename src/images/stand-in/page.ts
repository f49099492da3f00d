import { escapeHtml } from '../../lib/html-text.ts';
import type { Task } from '../../unix/task.ts';

/** White text is readable on each. With seven colours, tags that differ by one in a digit never share a colour. */
const COLOURS = ['#1d4ed8', '#b45309', '#15803d', '#a21caf', '#0e7490', '#b91c1c', '#44403c'];

function colourOf(image: string): string | undefined {
  let index = 0;
  for (const character of image) index = (index * 2 + character.charCodeAt(0)) % COLOURS.length;
  return COLOURS[index];
}

const STYLE = `body { margin: 0; font: 1.1rem/1.4 system-ui, sans-serif; background: #fff; color: #1c1917; overflow-wrap: anywhere }
header, main { padding: 1.25rem 1.5rem }
header { color: #fff }
h1, p, dd { margin: 0 }
h1 { font-size: 1.4rem }
h1 span { display: block; font-size: 3.5rem; line-height: 1.15 }
dl { margin: 0 0 1rem }
dt, main p { color: #57534e }
dd { font: bold 1.25rem ui-monospace, monospace }`;

/** Names the Pod, image and tag, so that users can follow a rollout. Browsers get HTML, and other clients get text. */
export function standInPage(
  { context }: Task,
  notice: string,
  { accept = '' }: Readonly<Record<string, string>>,
): { readonly type: string; readonly text: string } {
  const { pod = '', image = '' } = context.workload ?? {};
  const [, name = image, tag] = /^([^@]*):([\w.-]+)(?:@.*)?$/.exec(image) ?? [];
  if (!accept.includes('text/html'))
    return {
      type: 'text/plain; charset=utf-8',
      text: `${notice}\nPod: ${pod}\nImage: ${name}\nTag: ${tag ?? 'none'}\n`,
    };
  const text = `<!doctype html>
<html lang="en">
<head><title>Stand-in for ${escapeHtml(image)}</title><style>
${STYLE}
</style></head>
<body>
<header style="background: ${colourOf(image)}">
<p>Stand-in for</p>
<h1>${escapeHtml(name)} <span>${escapeHtml(tag ?? 'no tag')}</span></h1>
</header>
<main>
<dl><dt>Pod</dt> <dd>${escapeHtml(pod)}</dd></dl>
<p>${escapeHtml(notice)}</p>
</main>
</body>
</html>
`;
  return { type: 'text/html; charset=utf-8', text };
}
