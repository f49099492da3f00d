import { MILLISECOND } from '../../lib/time.ts';
import { readAll } from '../../unix/pipe.ts';
import type { FlagSpec } from '../kubectl/flags.ts';
import type { RenderOptions, Values } from './chart/chart.ts';
import { userValues } from './chart/set-values.ts';
import { misreadValues } from './chart/values-mistakes.ts';
import type { Context } from './command.ts';
import { HelmError } from './errors.ts';
import { note } from './log.ts';
import { fetchText } from './repository/fetch.ts';

export const CHART_FLAGS: readonly FlagSpec[] = [
  { name: 'devel', type: 'bool', usage: 'also consider prerelease versions' },
  { name: 'repo', type: 'string', usage: "the URL of the chart's repository" },
  { name: 'version', type: 'string', usage: 'a chart version or a range, such as ^1.0.0 (default: the latest)' },
];

export const UNSUPPORTED_CHART_FLAGS = `ca-file cert-file insecure-skip-tls-verify key-file keyring pass-credentials
  password plain-http username verify`.split(/\s+/);

export const chartOptions = ({ flags }: Context) => ({
  version: flags.string('version'),
  repo: flags.string('repo'),
  devel: flags.bool('devel'),
  dependencyUpdate: flags.bool('dependency-update'),
});

export const VALUE_FLAGS: readonly FlagSpec[] = [
  { name: 'values', short: 'f', type: 'slice', usage: 'read values from a YAML file, a URL or stdin (-)' },
  { name: 'set', type: 'array', usage: 'set values, as in image.tag=1.27,replicaCount=2' },
  { name: 'set-file', type: 'array', usage: 'set a value to the contents of a file, as in key=path' },
  { name: 'set-json', type: 'array', usage: 'set values from JSON, as in ports=[80,443]' },
  { name: 'set-literal', type: 'array', usage: 'set one string exactly as written' },
  { name: 'set-string', type: 'array', usage: 'like --set, but every value is a string' },
];

export async function readValues(context: Context): Promise<Values> {
  const { flags, reader, task } = context;
  const sources = {
    files: flags.list('values'),
    set: flags.list('set'),
    setFile: flags.list('set-file'),
    setJson: flags.list('set-json'),
    setLiteral: flags.list('set-literal'),
    setString: flags.list('set-string'),
  };
  // The parser is synchronous, so stdin and URLs are read first.
  const fetched = new Map<string, string>();
  const setFiles = sources.setFile.flatMap((pairs) => pairs.split(',')).map((pair) => pair.replace(/^[^=]*=/, ''));
  for (const name of new Set([...sources.files, ...setFiles])) {
    if (name === '-') fetched.set(name, await task.wait(readAll(task.stdin)));
    else if (/^https?:\/\//.test(name)) fetched.set(name, await fetchText(context, name));
  }
  const read = (name: string): string => {
    const text = fetched.get(name) ?? reader.read(task.path(name));
    if (text !== undefined) return text;
    const isFolder = reader.list(task.path(name)) !== undefined;
    throw new HelmError(isFolder ? `read ${name}: is a directory` : `open ${name}: no such file or directory`);
  };
  const values = userValues(sources, read);
  for (const text of sources.files.flatMap((name) => misreadValues(name, read(name)))) note(context, text);
  return values;
}

/** Templates take their randomness and their clock from the run. */
export const renderInputs = ({ task: { env }, client }: Context): Pick<RenderOptions, 'client' | 'seed' | 'now'> => ({
  client,
  seed: env.choices.stream('helm').hex(32),
  now: Math.floor(env.now() / MILLISECOND),
});
