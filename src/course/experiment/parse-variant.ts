// A `variant` block: notes, machines, changed fields and commands.
import { EVERY_WRITE } from '../../api/field-edit.ts';
import { KINDS, pathOf } from '../../api/scheme.ts';
import { parseTopology } from '../../cluster/topology.ts';
import type { Path, Step } from '../../lib/field-path.ts';
import type { Json } from '../../lib/json.ts';
import { parseYaml } from '../../lib/yaml/index.ts';
import type { JsonObject } from '../../sim/env.ts';
import { statementsOf, type Block } from '../blocks.ts';
import { machinesOf } from '../header.ts';
import type { Command, Lesson } from '../lesson.ts';
import { limited, readCommand, split } from '../parse-script.ts';
import type { Reader } from '../reader.ts';
import { linesOfField } from './difference-lines.ts';
import type { Change, DifferenceLine, Variant } from './experiment.ts';

const MAX_NOTES = 400;
/** Fields whose keys are the user's own, and may contain dots. */
const MAPS = [
  'annotations',
  'labels',
  'matchLabels',
  'nodeSelector',
  'data',
  'stringData',
  'limits',
  'requests',
  'hard',
];

export function readVariant(reader: Reader, block: Block, lesson: Lesson): Variant {
  const notes = block.rows.map(({ text }) => text.trim()).filter((text) => text.startsWith('#'));
  if (notes.join('').length > MAX_NOTES) reader.fail(block.line, `its notes can have at most ${MAX_NOTES} characters`);
  const lines = notes.map((text): DifferenceLine => ({ kind: 'note', text: text.slice(1).trim() }));
  const changes: Change[] = [];
  const script: Command[] = [];
  let machines: JsonObject = {};
  for (const row of statementsOf(block).length === 0 ? [] : limited(reader, block)) {
    const isAlways = /^always\s+(?:change|remove)\s/.test(row.text);
    const [word, rest] = split(isAlways ? split(row)[1] : row);
    try {
      if (word === 'machines') {
        if (lesson.recording !== undefined) throw new Error('the recording already sets the machines');
        const own = machinesOf(rest.text);
        if ('example' in own) throw new Error('only a lesson can start from an example');
        machines = { ...machines, ...own };
        parseTopology({ ...lesson.machines, ...machines });
        lines.push(...Object.entries(own).flatMap(([key, value]) => linesOfField([key], undefined, value)));
      } else if (word === 'change' || word === 'remove') {
        const { target, edit } = changeOf(rest.text, word === 'change', isAlways ? EVERY_WRITE : 0);
        const own = linesOfField(edit.path, undefined, edit.value);
        changes.push({ line: row.line, target, edit, firstLine: own[0] });
        lines.push(...own);
      } else {
        const command = readCommand(reader, row, true);
        script.push(command);
        if (command.kind === 'line') lines.push({ kind: 'command', text: command.text });
      }
    } catch (error) {
      reader.fail(row.line, error instanceof Error ? error.message : String(error));
    }
  }
  const edits = changes.map(({ edit }) => edit);
  return { name: block.words, line: block.line, lines, machines, edits, changes, script };
}

/** `deployment/shop [-n NAMESPACE] spec.replicas: 3` changes the object when the laptop first writes it, and with `always` at every write. */
function changeOf(text: string, hasValue: boolean, last: number): Pick<Change, 'target' | 'edit'> {
  const [, type = '', name, namespace = 'default', path, value] =
    /^([\w.-]+)\/(\S+)(?:\s+-n\s+(\S+))?\s+([^\s:]+)(?::\s+(.+))?$/.exec(text) ?? [];
  if (path === undefined || hasValue !== (value !== undefined))
    throw new Error('expected "change deployment/shop spec.replicas: 3" or "remove deployment/shop spec.strategy"');
  const word = type.toLowerCase().replace(/\..*/, '');
  const kind = KINDS.find(({ plural, singular, shortNames }) => [plural, singular, ...shortNames].includes(word));
  if (kind === undefined) throw new Error(`"${type}" is not a built-in kind; use kubectl patch for a custom resource`);
  const object = pathOf(kind, kind.namespaced ? namespace : undefined, name);
  const edit = { object, first: 0, last, path: parsePath(path) };
  return { target: `${type}/${name}`, edit: value === undefined ? edit : { ...edit, value: parseValue(value) } };
}

function parseValue(text: string): Json {
  try {
    return parseYaml(text) as Json;
  } catch (cause) {
    throw new Error('the value must be YAML on one line, such as {httpGet: {port: 80}}', { cause });
  }
}

/** `containers[shop].ports[0].port`, and `annotations[example.com/owner]` with or without its brackets. */
function parsePath(text: string): Path {
  if (!/^[^.[\]]+(?:\.[^.[\]]+|\[[^[\]]+\])*$/.test(text))
    throw new Error('expected a path such as spec.template.spec.containers[shop].image');
  const path: Step[] = [];
  for (const { 1: key, 2: item = '', index } of text.matchAll(/([^.[\]]+)|\[([^\]]+)\]/g)) {
    const parent = path.at(-1);
    const isInMap = MAPS.some((name) => name === parent);
    if (key !== undefined && isInMap) return [...path, text.slice(index)];
    if (key !== undefined) path.push(key);
    else if (isInMap || (/[./]/.test(item) && parent !== 'env')) path.push(item);
    else path.push(/^\d+$/.test(item) ? Number(item) : { name: item });
  }
  return path;
}
