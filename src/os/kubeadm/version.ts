import { VERSION } from '../../api/version.ts';
import { KubeadmError, type KubeadmCommand } from './call.ts';

const { major, minor, gitVersion, gitCommit, gitTreeState, buildDate, goVersion, compiler, platform } = VERSION;
const CLIENT = { buildDate, compiler, gitCommit, gitTreeState, gitVersion, goVersion, major, minor, platform };

export const version: KubeadmCommand = {
  name: 'version',
  about: 'Print the version of kubeadm',
  async run({ task, flags }) {
    const output = flags.get('output') ?? '';
    const text = textOf(output);
    if (text === undefined) throw new KubeadmError(`invalid output format: ${output}`);
    await task.print(text);
  },
};

function textOf(output: string): string | undefined {
  const quoted = (value: string): string => JSON.stringify(value);
  switch (output) {
    case '':
      return `kubeadm version: &version.Info{Major:${quoted(major)}, Minor:${quoted(minor)}, EmulationMajor:"", EmulationMinor:"", MinCompatibilityMajor:"", MinCompatibilityMinor:"", GitVersion:${quoted(gitVersion)}, GitCommit:${quoted(gitCommit)}, GitTreeState:${quoted(gitTreeState)}, BuildDate:${quoted(buildDate)}, GoVersion:${quoted(goVersion)}, Compiler:${quoted(compiler)}, Platform:${quoted(platform)}}\n`;
    case 'short':
      return `${gitVersion}\n`;
    case 'json':
      return `${JSON.stringify({ clientVersion: CLIENT }, null, 2)}\n`;
    case 'yaml':
      return `clientVersion:\n${Object.entries(CLIENT)
        .map(([name, value]) => `  ${name}: ${/^\d/.test(value) ? quoted(value) : value}\n`)
        .join('')}\n`;
    default:
      return undefined;
  }
}
