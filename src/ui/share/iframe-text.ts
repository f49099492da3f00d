import { GatewayHost } from '../../api/protocols/gateway.ts';
import type { Recording } from '../../sim/session.ts';
import type { EmbedView } from './embed-views.ts';
import { newSecret } from '../session/options.ts';
import { isTooLarge } from './offer.ts';
import { linkTo } from './run-link.ts';

/** Real clients have signed their requests with the run's keys, so the run needs these keys. */
export const needsItsKeys = ({ inputs }: Recording): boolean =>
  inputs.some((input) => input.kind === 'text' && input.process === GatewayHost.process);

/** The HTML for a slide. Its address passes through no chat, so it may be longer than a link. */
export function iframeText(recording: Recording, view: EmbedView): string {
  if (isTooLarge(recording)) throw new Error('This run is too large to embed. Save it as a file.');
  return iframeOf(linkTo(withOtherKeys(recording), `embed.html?view=${view}`), recording.title ?? 'A Kubarium run');
}

export function iframeOf(address: string, title: string): string {
  return `<iframe src="${attribute(address)}" title="${attribute(title)}" width="960" height="540" loading="lazy" style="border: 0"></iframe>`;
}

/** Slides are often public. They must not give away the keys that open this page's gateway. */
function withOtherKeys(recording: Recording): Recording {
  if (!recording.topology['secret'] || needsItsKeys(recording)) return recording;
  return { ...recording, topology: { ...recording.topology, secret: newSecret() }, hash: '' };
}

const attribute = (text: string): string => text.replace(/[&"<>]/g, (character) => `&#${character.charCodeAt(0)};`);
