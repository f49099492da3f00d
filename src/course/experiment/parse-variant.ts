// A `variant` block: notes, machines, changed fields and commands.
import type { FieldEdit } from '../../api/field-edit.ts';
import { KINDS, pathOf } from '../../api/scheme.ts';
import type { Path } from '../../lib/field-path.ts';
import type { Json } from '../../lib/json.ts';
import { parseYaml } from '../../lib/yaml/index.ts';
import type { JsonObject } from '../../sim/env.ts';
import { statementsOf, type Block } from '../blocks.ts';
import { machinesOf } from '../header.ts';
import type { Command } from '../lesson.ts';
import { readCommand, split } from '../parse-script.ts';
import type { Reader } from '../reader.ts';
import { linesOfField } from './difference-lines.ts';
import type { DifferenceLine, Variant } from './experiment.ts';

export function readVariant(reader: Reader, block: Block): Variant {
  const notes = block.rows.map(({ text }) => text.trim()).filter((text) => text.startsWith('#'));
  const lines = notes.map((text): DifferenceLine => ({ kind: 'note', text: text.slice(1).trim() }));
  const edits: FieldEdit[] = [];
  const script: Command[] = [];
  let machines: JsonObject = {};
  for (const row of statementsOf(block)) {
    const [word, rest] = split(row);
    try {
      if (word === 'machines') {
        machines = machinesOf(rest.text);
        lines.push(...Object.entries(machines).flatMap(([key, value]) => linesOfField([key], undefined, value)));
      } else if (word === 'change' || word === 'remove') {
        const edit = editOf(rest.text, word === 'change');
        edits.push(edit);
        lines.push(...linesOfField(edit.path, undefined, edit.value));
      } else {
        const command = readCommand(reader, row, true);
        script.push(command);
        if (command.kind === 'line') lines.push({ kind: 'command', text: command.text });
      }
    } catch (error) {
      reader.fail(row.line, error instanceof Error ? error.message : String(error));
    }
  }
  return { name: block.words, line: block.line, lines, machines, edits, script };
}

/** `deployment/shop [-n NAMESPACE] spec.replicas: 3` changes the object when the laptop first writes it. */
function editOf(text: string, hasValue: boolean): FieldEdit {
  const [, type, name, namespace = 'default', path, value] =
    /^([\w.-]+)\/(\S+)(?:\s+-n\s+(\S+))?\s+([^\s:]+)(?::\s+(.+))?$/.exec(text) ?? [];
  const kind = KINDS.find(({ plural, singular, shortNames }) => [plural, singular, ...shortNames].includes(type ?? ''));
  if (kind === undefined || path === undefined || hasValue !== (value !== undefined))
    throw new Error('expected "change deployment/shop spec.replicas: 3" or "remove deployment/shop spec.strategy"');
  const edit = {
    object: pathOf(kind, kind.namespaced ? namespace : undefined, name),
    first: 0,
    last: 0,
    path: parsePath(path),
  };
  return value === undefined ? edit : { ...edit, value: parseYaml(value) as Json };
}

/** `containers[shop].ports[0].port` */
function parsePath(text: string): Path {
  return [...text.matchAll(/([^.[\]]+)|\[([^\]]+)\]/g)].map(([, key, item = '']) => {
    if (key !== undefined) return key;
    if (/[./]/.test(item)) return item;
    return /^\d+$/.test(item) ? Number(item) : { name: item };
  });
}
