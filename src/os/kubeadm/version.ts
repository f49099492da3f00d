import type { KubernetesRelease } from '../../api/releases.ts';
import { versionInfo } from '../../api/version.ts';
import { KubeadmError, type KubeadmCommand } from './call.ts';

export const version: KubeadmCommand = {
  name: 'version',
  about: 'Print the version of kubeadm',
  async run({ task, flags, release }) {
    const output = flags.get('output') ?? '';
    const text = textOf(release, output);
    if (text === undefined) throw new KubeadmError(`invalid output format: ${output}`);
    await task.print(text);
  },
};

function textOf(release: KubernetesRelease, output: string): string | undefined {
  const { major, minor, gitVersion, gitCommit, gitTreeState, buildDate, goVersion, compiler, platform } =
    versionInfo(release);
  const client = { buildDate, compiler, gitCommit, gitTreeState, gitVersion, goVersion, major, minor, platform };
  const quoted = (value: string): string => JSON.stringify(value);
  switch (output) {
    case '':
      return `kubeadm version: &version.Info{Major:${quoted(major)}, Minor:${quoted(minor)}, EmulationMajor:"", EmulationMinor:"", MinCompatibilityMajor:"", MinCompatibilityMinor:"", GitVersion:${quoted(gitVersion)}, GitCommit:${quoted(gitCommit)}, GitTreeState:${quoted(gitTreeState)}, BuildDate:${quoted(buildDate)}, GoVersion:${quoted(goVersion)}, Compiler:${quoted(compiler)}, Platform:${quoted(platform)}}\n`;
    case 'short':
      return `${gitVersion}\n`;
    case 'json':
      return `${JSON.stringify({ clientVersion: client }, null, 2)}\n`;
    case 'yaml':
      return `clientVersion:\n${Object.entries(client)
        .map(([name, value]) => `  ${name}: ${/^\d/.test(value) ? quoted(value) : value}\n`)
        .join('')}\n`;
    default:
      return undefined;
  }
}
