import { helmVersion } from '../chart/capabilities.ts';
import type { Command } from '../command.ts';
import { expandFlag } from '../flag-template.ts';

export const version: Command = {
  name: 'version',
  short: 'print the version of Helm that Kubarium simulates',
  arity: [0, 0],
  flags: [
    { name: 'short', type: 'bool', usage: 'print only the version and commit' },
    { name: 'template', type: 'string', usage: 'a template for the output, such as {{.Version}}' },
  ],
  run(context) {
    const { flags, out } = context;
    const build = helmVersion(context.client);
    const fields = Object.entries(build);
    if (flags.string('template') !== '') out(expandFlag(context, 'template', new Map(fields)));
    else if (flags.bool('short')) out(`${build.Version}+g${build.GitCommit.slice(0, 7)}\n`);
    else out(`version.BuildInfo{${fields.map(([key, value]) => `${key}:"${value}"`).join(', ')}}\n`);
  },
};
