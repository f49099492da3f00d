// The block `until ladder`.
import { fieldOf, type Block, type Row } from './blocks.ts';
import type { Caption, Expression, Goal, Symptom } from './lesson.ts';
import { FOUND, readSay } from './parse-goal.ts';
import { limited, split } from './parse-script.ts';
import type { Reader } from './reader.ts';

const MAX_LINES = 200;

export function readLadder(reader: Reader, block: Block): Goal {
  const groups = splitBefore(limited(reader, block, MAX_LINES), (row) => split(row)[0] === '-');
  const captions = groups.flatMap((rows) => readRung(reader, rows) ?? []);
  const requires = captions.map(({ of }) => of);
  return { line: block.line, isLadder: true, acted: undefined, stages: [], requires, captions };
}

type Rows = [Row, ...Row[]];

function splitBefore(rows: readonly Row[], isStart: (row: Row) => boolean): Rows[] {
  const groups: Rows[] = [];
  for (const row of rows) {
    if (groups.length === 0 || isStart(row)) groups.push([row]);
    else groups.at(-1)?.push(row);
  }
  return groups;
}

function readRung(reader: Reader, [first, ...rest]: Rows): (Caption & { readonly of: Expression }) | undefined {
  const [dash, words] = split(first);
  const [keyword, condition] = split(rest[0] ?? first);
  if (dash !== '-' || keyword !== 'require')
    return void reader.fail(first.line, 'each goal of a ladder starts with the lines "- TEXT" and "require CONDITION"');
  const [general = [], ...cases] = splitBefore(rest, (row) => fieldOf(row, ['if']) !== undefined);
  const fields = readFields(reader, general.slice(1), ['met', FOUND, 'say', 'hint']);
  const fallback = symptomOf(reader, fields);
  const symptoms = cases.map((rows) => symptomOf(reader, readFields(reader, rows, ['if', FOUND, 'say', 'hint'])));
  const met = fields.get('met');
  return {
    of: reader.condition(condition),
    words: reader.markdown(words),
    say: '',
    found: undefined,
    rung: { met: met ? reader.markdown(met) : '', symptoms: [...symptoms, fallback] },
  };
}

function readFields(reader: Reader, rows: readonly Row[], keys: readonly string[]): Map<string, Row> {
  const fields = new Map<string, Row>();
  for (const row of rows) {
    const field = fieldOf(row, keys);
    if (field === undefined) reader.fail(row.line, `expected KEY: VALUE; valid keys here: ${keys.join(', ')}`);
    else if (fields.has(field.key)) reader.fail(row.line, `"${field.key}" appears twice`);
    else fields.set(field.key, field);
  }
  return fields;
}

function symptomOf(reader: Reader, fields: ReadonlyMap<string, Row>): Symptom {
  const [condition, found, say, hint] = ['if', FOUND, 'say', 'hint'].map((key) => fields.get(key));
  return {
    condition: condition && reader.condition(condition),
    found: found && reader.query(found),
    say: say ? readSay(reader, say) : '',
    hint: hint && reader.markdown(hint),
  };
}
