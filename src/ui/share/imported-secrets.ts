// Finds the Secrets that came into a run from the user's computer. Those that were typed, or are in a sample, were made for the simulation.
import { GatewayHost, parseGatewayInput } from '../../api/protocols/gateway.ts';
import { parseInput } from '../../cli/terminal/messages.ts';
import type { LabStart } from '../../course/start.ts';
import { valueAt } from '../../lib/field-path.ts';
import { isObject, readJson } from '../../lib/json.ts';
import type { InputAction } from '../../sim/session.ts';
import { inputs } from '../session/inputs.ts';

export interface ImportedSecret {
  /** A file's path, or "a real client's request for db". */
  readonly name: string;
  readonly text: string;
}

const SECRETS_PATH = /^\/api\/v1\/namespaces\/[^/]+\/secrets(?:\/([^/?]+))?\/?(?:\?|$)/;
const CREDENTIAL_FILE = /(?:passw(?:or)?d|secret|token|credentials?)(?:\.txt)?$|\.key$/i;

export async function importedSecrets(run: readonly InputAction[]): Promise<ImportedSecret[]> {
  const texts = run.filter((input) => input.kind === 'text');
  const requests = texts
    .filter(({ process }) => process === GatewayHost.process)
    .flatMap(({ text }) => secretOfRequest(text));
  const messages = texts.flatMap(({ process, text }) => (process === 'laptop/terminal' && parseInput(text)) || []);
  const files = messages.flatMap((message) =>
    message.kind === 'file' && message.imported ? { name: message.path, text: message.text } : [],
  );
  const commands = messages.flatMap((message) =>
    message.kind === 'line' && message.text.includes('create secret') ? message.text : [],
  );
  const isSource = ({ name }: ImportedSecret): boolean =>
    CREDENTIAL_FILE.test(name) ||
    commands.some((command) => name.split('/').some((part) => command.split(/[\s=/'"]/).includes(part)));
  const withSecrets = await filesWithSecrets(files);
  return [...files.filter((file) => withSecrets.has(file) || isSource(file)), ...requests];
}

/** A lab start has the laptop's current files instead of the run's inputs. An imported Secret may have been copied to any of them. */
export async function secretsInStart(
  { files, setup }: Pick<LabStart, 'files' | 'setup'>,
  run: readonly InputAction[],
): Promise<ImportedSecret[]> {
  const commands = inputs.line(0, setup);
  if ((await importedSecrets([...run, commands])).length === 0) return [];
  return importedSecrets([...[...files].map(([path, text]) => inputs.file(path, text, true)), commands]);
}

/** Whether these inputs can change the answer of `importedSecrets`. */
export const mayImportSecrets = (added: readonly InputAction[]): boolean =>
  added.some((input) => input.kind === 'text' && /"imported":true|create secret|\/secrets/.test(input.text));

/** A lesson that starts from a run has one of its inputs on each line. */
export const inputsInLesson = (text: string): InputAction[] =>
  text.split('\n').flatMap((line) => {
    const input = line.startsWith('{') ? readJson(line.trimEnd().replace(/,$/, '')) : undefined;
    const { process, text: message } = isObject(input) ? input : {};
    return typeof process === 'string' && typeof message === 'string' ? { kind: 'text', process, text: message } : [];
  });

function secretOfRequest(text: string): ImportedSecret[] {
  const request = text.includes('/secrets') ? parseGatewayInput(text) : undefined;
  if (request?.t !== 'request' || !['POST', 'PUT', 'PATCH'].includes(request.method)) return [];
  const [path, named] = SECRETS_PATH.exec(request.path) ?? [];
  const name = named ?? valueAt(readJson(request.body), ['metadata', 'name']);
  return path === undefined
    ? []
    : [{ name: `a real client's request${typeof name === 'string' ? ` for ${name}` : ''}`, text }];
}

/** A chart's values make sense only beside its templates, and the run keeps every version of a file. */
async function filesWithSecrets(files: readonly ImportedSecret[]): Promise<Set<ImportedSecret>> {
  const found = new Set<ImportedSecret>();
  if (files.length === 0) return found;
  const { withoutSecrets } = await import('../../drill/secrets/input.ts');
  const current = new Map<string, ImportedSecret>();
  const check = (): void => {
    const texts = Object.fromEntries([...current].map(([name, { text }]) => [name, text]));
    const { redacted = [] } = withoutSecrets({ files: texts }).input;
    for (const [name, file] of current) if (redacted.includes(name)) found.add(file);
  };
  const unchecked = new Set<string>();
  for (const file of files) {
    if (unchecked.has(file.name)) {
      check();
      unchecked.clear();
    }
    current.set(file.name, file);
    unchecked.add(file.name);
  }
  check();
  return found;
}
