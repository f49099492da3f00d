// The recordings come from kubectl 1.35, but the real client in the tests is newer. These are the client's own changes, which no server affects.
import type { RecordedCommand } from '../../cli/kubectl/golden-score.testing.ts';

/** The start of a command, a part of its recorded output, and what the newer client prints instead. */
const CHANGES: readonly (readonly [string, string | RegExp, string])[] = [
  ['version', 'v1.35.2', 'v1.36.3'],
  ['version', '"35"', '"36"'],
  ['version', 'v5.7.1', 'v5.8.1'],
  ['describe node', /^ +Kube-Proxy Version:.*\n/gm, ''],
  ['debug', /^--profile=legacy is deprecated.*\n/, ''],
  ['drain', /cannot delete cannot delete/g, 'cannot delete'],
  ['help', '  alpha  …\n', ''],
  ['help', '  plugin  …\n', '  kuberc  …\n$&'],
  ['run --help', '    --dry-run=', "    --detach-keys='ctrl-p,ctrl-q':\n$&"],
  ['wait --help', "--for='':", '--for=[]:'],
  ['explain --help', '--recursive=false:', '-R, $&'],
];

export function forNewerClient(recorded: RecordedCommand): RecordedCommand {
  const changes = CHANGES.filter(([command]) => recorded.argv.slice(1).join(' ').startsWith(command));
  const update = (output: string): string => changes.reduce((text, [, from, to]) => text.replace(from, to), output);
  return { ...recorded, stdout: update(recorded.stdout), stderr: update(recorded.stderr) };
}
