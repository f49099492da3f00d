import { isObject } from '../../lib/json.ts';
import type { ImageContent } from '../../oci/catalogue.ts';
import type { JsonObject } from '../../sim/env.ts';
import { BUSYBOX_COMMANDS, SHADOW_COMMANDS } from './busybox.ts';

const RELEASE = '/etc/alpine-release';

/** Whether a container's arguments say that its image has this Linux. */
export const isAlpine = ({ distribution, files }: JsonObject): boolean =>
  (Array.isArray(distribution) && distribution[0] === 'alpine') || (isObject(files) && RELEASE in files);

/** Variants such as `node:22-alpine` have busybox and another package manager. */
export function onAlpine(content: ImageContent, program = ''): ImageContent {
  const foreign = ['apt', 'apt-get', 'dnf', 'microdnf', 'yum', ...Object.keys(SHADOW_COMMANDS)];
  // Other images, such as postgres, install bash.
  if (program === 'nginx' || program === 'languages/node') foreign.push('bash');
  const own = Object.entries(content.commands).filter(([name]) => !foreign.includes(name));
  return { ...content, commands: { ...BUSYBOX_COMMANDS, ...Object.fromEntries(own) } };
}
