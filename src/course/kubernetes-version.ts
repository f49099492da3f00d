// The course moves on to each new Kubernetes version, while assignments and stored work stay on the one they began with.
import { IMPLIED_VERSION, RELEASES, type MinorVersion } from '../api/releases.ts';
import { parseTopology } from '../cluster/topology.ts';
import { parseHeader } from './header.ts';
import type { Header, Lesson } from './lesson.ts';

/** The version that a lesson's cluster starts with. */
export const startingVersion = ({ machines, recording }: Header & Partial<Pick<Lesson, 'recording'>>): MinorVersion =>
  parseTopology(recording?.topology ?? machines).version;

/**
 * Rewrites a bundled lesson for another version, which it may name only in `machines` and in a kubeadm configuration.
 * The result is the text that the course had on that version, so the hashes in stored work still match.
 */
export function lessonTextFor(text: string, version: MinorVersion): string {
  const header = parseHeader(text);
  if (header === undefined || startingVersion(header) === version) return text;
  return text
    .replace(/^(machines:.*) version=\S+/m, version === IMPLIED_VERSION ? '$1' : `$1 version=${version}`)
    .replace(/^kubernetesVersion: \S+/m, `kubernetesVersion: ${RELEASES[version].gitVersion}`);
}
