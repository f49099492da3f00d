import { decodeFileText } from '../../../lib/decode-text.ts';
import { parseJson, stringifyJson } from '../../../lib/json-int64.ts';
import { applyJsonPatch } from '../../../api/patch/json-patch.ts';
import { applyMergePatch } from '../../../api/patch/merge-patch.ts';
import { applyStrategicPatch } from '../../../api/patch/strategic.ts';
import { deepEqual } from '../../../lib/json.ts';
import { isBuiltIn } from '../built-in.ts';
import type { Command, Context } from '../command.ts';
import { FILE_FLAGS, fieldManagerFlag } from '../common-flags.ts';
import { groupVersionKind, pathTo, type ApiResource } from '../discovery.ts';
import { DRY_RUN_FLAG, dryRunOf, dryRunQuery } from '../dry-run.ts';
import { CliError, hasReason } from '../errors.ts';
import { OUTPUT_FLAGS, reporter } from '../output.ts';
import { RECORD_FLAG, recordCause } from '../record.ts';
import { fileTargets, select, visit } from '../selection.ts';
import type { Target } from '../selection.ts';
import type { Obj } from '../server.ts';
import { parseYaml, YamlError } from '../../../lib/yaml/index.ts';
import { goQuote } from '../../text/go-quote.ts';

const TYPES: Readonly<Record<string, string>> = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
};

export const patch: Command = {
  name: 'patch',
  group: 'Advanced Commands',
  short: 'Update fields of a resource',
  usage: '(-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE]',
  examples: [
    `kubectl patch node worker-1 -p '{"spec":{"unschedulable":true}}'`,
    `kubectl patch deploy web --type=json -p='[{"op":"replace","path":"/spec/replicas","value":3}]'`,
  ],
  flags: [
    ...FILE_FLAGS,
    ...OUTPUT_FLAGS,
    DRY_RUN_FLAG,
    fieldManagerFlag('kubectl-patch'),
    RECORD_FLAG,
    { name: 'patch', short: 'p', type: 'string', usage: 'The patch, in JSON or YAML.' },
    { name: 'patch-file', type: 'string', usage: 'A file with the patch.' },
    { name: 'local', type: 'bool', fallback: 'false', usage: 'Patch the given manifest only, without a server.' },
    { name: 'type', type: 'string', fallback: 'strategic', usage: 'json, merge or strategic.' },
    { name: 'subresource', type: 'string', usage: 'Sub-resource to patch: status or scale.' },
  ],
  run: runPatch,
};

async function runPatch(context: Context): Promise<void> {
  const type = context.flags.string('type').toLowerCase();
  const contentType = TYPES[type];
  if (contentType === undefined)
    throw new CliError(`--type must be one of [json merge strategic], not ${goQuote(context.flags.string('type'))}`);
  const body = patchText(context);
  const dryRun = dryRunOf(context);
  const local = context.flags.bool('local');
  if (local && context.args.length > 0) throw new CliError('cannot specify --local and server resources');
  const print = (patched: Obj, operation: string): void => {
    const report = reporter(context, operation);
    report.print(patched);
    report.flush();
  };
  const inPlace = async (object: Obj, { resource }: Target): Promise<void> => {
    const patched = patchedLocally(object, body, type, resource);
    print(patched, deepEqual(object, patched) ? 'patched (no change)' : 'patched');
  };
  if (local) {
    for (const target of await fileTargets(context)) await inPlace(target.given ?? {}, target);
    return;
  }
  const options = { files: true, asGiven: true };
  await visit(context, await select(context, options), options, async (object, target) => {
    if (dryRun === 'client') return inPlace(object, target);
    const query = { dryRun: dryRunQuery(dryRun), fieldManager: context.flags.string('field-manager') };
    const path = pathTo(target.resource, target.namespace, target.name, context.flags.string('subresource'));
    const patched = await context.server.json('PATCH', path, { query, body, contentType }).catch((error: unknown) => {
      if (!hasReason(error, 'UnsupportedMediaType')) throw error;
      throw new CliError(`${contentType} is not supported by ${groupVersionKind(target.resource)}: ${error.message}`);
    });
    await recordCause(context, target);
    print(patched, deepEqual(object, patched) ? 'patched (no change)' : 'patched');
  });
}

function patchedLocally(object: Obj, body: string, type: string, resource: ApiResource): Obj {
  const patch = parseJson(body);
  if (type === 'json') return applyJsonPatch(object, patch) as Obj;
  if (type === 'merge') return applyMergePatch(object, patch) as Obj;
  if (!isBuiltIn(resource))
    throw new CliError(
      `strategic merge patch is not supported for ${groupVersionKind(resource)} locally, try --type merge`,
    );
  return applyStrategicPatch(object, patch as Obj, resource.kind) as Obj;
}

/** Sends a JSON object unchanged, so that the server validates it. All other texts are YAML, also lists. */
function patchText(context: Context): string {
  const file = context.flags.string('patch-file');
  const given = context.flags.string('patch');
  if (file === '' && given === '')
    throw new CliError('must specify --patch or --patch-file containing the contents of the patch');
  if (file !== '' && given !== '') throw new CliError('cannot specify --patch and --patch-file together');
  const content = file === '' ? given : context.io.files.read(file);
  if (content === undefined) throw new CliError(`unable to read patch file: open ${file}: no such file or directory`);
  const text = decodeFileText(content);
  if (/^\s*\{/.test(text)) return text;
  try {
    return stringifyJson(parseYaml(text));
  } catch (error) {
    if (error instanceof YamlError) throw new CliError(`unable to parse ${goQuote(text)}: ${error.message}`);
    throw error;
  }
}
