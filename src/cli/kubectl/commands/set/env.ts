// Models kubectl/pkg/cmd/set/set_env.go.
import { envLines } from '../../env-lines.ts';
import { decodeBase64 } from '../../../../lib/base64.ts';
import { deepEqual } from '../../../../lib/json.ts';
import { metadataField } from '../../../../api/field-refs.ts';
import type { ObjectMeta } from '../../../../api/types.gen.ts';
import type { Command, Context } from '../../command.ts';
import { containerResource } from '../../describe/containers.ts';
import { asError, CliError, StatusError } from '../../errors.ts';
import { changeObjects, modifyFlags, selectionOf } from '../../modify.ts';
import { list, nameOf, record, str, stringMap, withValue } from '../../object.ts';
import { templatePath } from '../../pod-template.ts';
import { fetchTarget, filesGiven, select } from '../../selection.ts';
import type { Target } from '../../selection.ts';
import type { Obj } from '../../server.ts';
import { goQuote } from '../../../text/go-quote.ts';
import { chosen } from './containers.ts';

export const setEnv: Command = {
  name: 'env',
  short: 'Update environment variables on a pod template',
  usage: 'RESOURCE/NAME KEY_1=VAL_1 ... KEY_N=VAL_N',
  examples: [
    'kubectl set env deployment/web LEVEL=debug',
    'kubectl set env deployment/web LEVEL-',
    'kubectl set env deployment/web --list',
    'kubectl set env deployment/web --from=configmap/settings',
  ],
  flags: [
    ...modifyFlags('kubectl-set').filter(({ name }) => name !== 'field-selector' && name !== 'record'),
    { name: 'containers', short: 'c', type: 'string', fallback: '*', usage: 'The containers to change.' },
    { name: 'env', short: 'e', type: 'array', usage: 'A variable to set: name=value.' },
    { name: 'from', type: 'string', usage: 'A config map or secret whose keys become variables.' },
    { name: 'keys', type: 'slice', usage: 'Only these keys of it.' },
    { name: 'list', type: 'bool', fallback: 'false', usage: 'Show the variables.' },
    { name: 'overwrite', type: 'bool', fallback: 'true', usage: 'Replace variables that are there already.' },
    { name: 'prefix', type: 'string', usage: 'What the names of such variables begin with.' },
    { name: 'resolve', type: 'bool', fallback: 'false', usage: 'Show values that come from elsewhere.' },
  ],
  run: runEnv,
};

interface Changes {
  readonly set: readonly Obj[];
  readonly remove: readonly string[];
}

const isChange = (arg: string): boolean => arg === '-' || /^[^=/]+=/.test(arg) || /^[^=/]+-$/.test(arg);

async function runEnv(context: Context): Promise<void> {
  const first = context.args.findIndex(isChange);
  const resources = first < 0 ? context.args : context.args.slice(0, first);
  const words = [...context.flags.list('env'), ...(first < 0 ? [] : context.args.slice(first))];
  if (!filesGiven(context) && resources.length === 0)
    throw new CliError('one or more resources must be specified as <resource> <name> or <resource>/<name>');
  if (context.flags.string('from') === '' && context.flags.list('keys').length > 0)
    throw new CliError('when specifying --keys, a configmap or secret must be provided with --from');
  const lines = words.includes('-') ? envLines(await context.io.stdin.readAll()) : [];
  const typed = changesOf([...words.filter((word) => word !== '-'), ...lines.filter((line) => line.includes('='))]);
  const from = context.flags.string('from');
  const changes = from === '' ? typed : { ...typed, set: [...typed.set, ...(await variablesFrom(context, from))] };
  const options = { ...selectionOf(context, resources), fieldSelector: '', typed: true, whole: true };
  await changeObjects(
    context,
    options,
    'strategic',
    async (object, target) => {
      const path = templatePath(object, target);
      const fields = ['containers', 'initContainers'].filter((field) => list(object, ...path, field).length > 0);
      if (!fields.some((field) => list(object, ...path, field).some((each) => chosen(context, each)))) {
        context.err(
          `Warning: ${target.resource.kind}/${target.name} does not have any containers matching ${goQuote(context.flags.string('containers'))}\n`,
        );
        return undefined;
      }
      let next = object;
      for (const field of fields) {
        const containers = list(object, ...path, field).map((each) =>
          chosen(context, each) ? withEnv(context, target, each, changes) : each,
        );
        next = withValue(next, [...path, field], containers);
        if (context.flags.bool('list')) await show(context, next, containers);
      }
      if (context.flags.bool('list') || deepEqual(next, object)) return undefined;
      return { object: next, operation: 'env updated' };
    },
    {
      wrap: (error) =>
        error instanceof StatusError
          ? new CliError(`failed to patch env update to pod template: ${asError(error).message}`)
          : error,
    },
  );
}

/** `A=b` sets a variable, `A-` removes it. Models cmd/set/env.ParseEnv. */
function changesOf(words: readonly string[]): Changes {
  const set: Obj[] = [];
  const remove: string[] = [];
  for (const word of words) {
    const equals = word.indexOf('=');
    const name = equals < 0 ? word.slice(0, -1) : word.slice(0, equals);
    if (equals < 0 && !word.endsWith('-')) throw new CliError(`unknown environment variable: ${word}`);
    if (!/^[^=\s]+$/.test(name))
      throw new CliError(
        `${goQuote(name)} is not a valid key name: a valid environment variable name must consist only of printable ASCII characters other than '='`,
      );
    if (equals < 0) remove.push(name);
    else set.push({ name, value: word.slice(equals + 1) });
  }
  if (set.some(({ name }) => remove.includes(String(name))))
    throw new CliError('can not both modify and remove the same environment variable in the same command');
  return { set, remove };
}

/** Variables that refer to the keys of a ConfigMap or Secret. */
async function variablesFrom(context: Context, from: string): Promise<Obj[]> {
  const targets = await select(context, { args: from.includes('/') ? [from] : from.split(' ') });
  const wanted = context.flags.list('keys').filter((key) => key !== '');
  const variables: Obj[] = [];
  for (const target of targets) {
    const [object] = await fetchTarget(context, target);
    const { kind } = target.resource;
    const field = kind === 'ConfigMap' ? 'configMapKeyRef' : kind === 'Secret' ? 'secretKeyRef' : undefined;
    if (object === undefined || field === undefined) throw new CliError(`unsupported resource specified in --from`);
    for (const key of Object.keys(record(object, 'data')).sort()) {
      if (wanted.length > 0 && !wanted.includes(key)) continue;
      const plain = key.toUpperCase().replace(/[^A-Z0-9_]/g, '_');
      if (plain !== key) context.err(`Warning: key ${key} transferred to ${plain}\n`);
      variables.push({
        name: `${context.flags.string('prefix')}${plain}`,
        valueFrom: { [field]: { name: nameOf(object), key } },
      });
    }
  }
  return variables;
}

function withEnv(context: Context, { resource, name: object }: Target, container: Obj, { set, remove }: Changes): Obj {
  let env = list(container, 'env').filter((each) => !remove.includes(str(each, 'name')));
  for (const variable of set) {
    const name = str(variable, 'name');
    const before = env.find((each) => str(each, 'name') === name);
    if (before !== undefined && !context.flags.bool('overwrite') && str(before, 'value') !== str(variable, 'value'))
      throw new CliError(
        `${resource.plural}/${object} '${name}' already has a value (${str(before, 'value')}), and --overwrite is false`,
      );
    env = before === undefined ? [...env, variable] : env.map((each) => (each === before ? variable : each));
  }
  return withValue(container, ['env'], env.length === 0 ? undefined : env);
}

async function show(context: Context, object: Obj, containers: readonly Obj[]): Promise<void> {
  for (const container of containers.filter((each) => chosen(context, each))) {
    context.out(`# ${str(object, 'kind')} ${nameOf(object)}, container ${str(container, 'name')}\n`);
    const problems = new Map<string, string[]>();
    for (const each of list(container, 'env')) {
      const [name, source] = [str(each, 'name'), record(each, 'valueFrom')];
      const from = `# ${name} from ${sourceText(source)}\n`;
      if (Object.keys(source).length === 0) context.out(`${name}=${str(each, 'value')}\n`);
      else if (!context.flags.bool('resolve')) context.out(from);
      else {
        try {
          context.out(`${name}=${await valueOf(context, object, container, source)}\n`);
        } catch (error) {
          const { message } = asError(error);
          context.out(from);
          problems.set(message, [...(problems.get(message) ?? []), name]);
        }
      }
    }
    const lines = [...problems].map(([why, names]) => `${[...names].sort().join(', ')}: ${why}\n`);
    for (const line of lines.sort()) context.err(`error retrieving reference for ${line}`);
  }
}

/** Models cmd/set/env.GetEnvVarRefValue. */
async function valueOf(context: Context, object: Obj, container: Obj, source: Obj): Promise<string> {
  for (const [field, resource, text] of [
    ['secretKeyRef', 'secrets', 'secret'],
    ['configMapKeyRef', 'configmaps', 'config map'],
  ] as const) {
    if (!(field in source)) continue;
    const [name, key] = [str(source, field, 'name'), str(source, field, 'key')];
    const found = await context.server.json('GET', `/api/v1/namespaces/${context.namespace}/${resource}/${name}`);
    const value = stringMap(found, 'data')[key];
    if (value === undefined) throw new CliError(`key ${key} not found in ${text} ${name}`);
    return resource === 'secrets' ? new TextDecoder().decode(decodeBase64(value)) : value;
  }
  if ('resourceFieldRef' in source) return containerResource(source, container);
  const path = str(source, 'fieldRef', 'fieldPath');
  const value = metadataField(record(object, 'metadata') as unknown as ObjectMeta, path);
  if (value === undefined) throw new CliError(`unsupported fieldPath: ${path}`);
  return value;
}

function sourceText(source: Obj): string {
  const map = record(source, 'configMapKeyRef');
  const secret = record(source, 'secretKeyRef');
  if ('key' in map) return `configmap ${str(map, 'name')}, key ${str(map, 'key')}`;
  if ('key' in secret) return `secret ${str(secret, 'name')}, key ${str(secret, 'key')}`;
  const field = record(source, 'fieldRef');
  if ('fieldPath' in field) return `field path ${str(field, 'fieldPath')}`;
  const resource = record(source, 'resourceFieldRef');
  const container = str(resource, 'containerName');
  return `resource field ${container === '' ? '' : `${container}/`}${str(resource, 'resource')}`;
}
