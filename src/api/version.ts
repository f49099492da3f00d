import type { KubernetesRelease } from './releases.ts';

/** The response to `GET /version`. */
export const versionInfo = ({ minor, gitVersion, gitCommit, buildDate, goVersion }: KubernetesRelease) => ({
  major: '1',
  minor: String(minor),
  emulationMajor: '1',
  emulationMinor: String(minor),
  minCompatibilityMajor: '1',
  minCompatibilityMinor: String(minor - 1),
  gitVersion,
  gitCommit,
  gitTreeState: 'clean',
  buildDate,
  goVersion,
  compiler: 'gc',
  platform: 'linux/amd64',
});
