import { describe, expect, it } from 'vitest';
import { required, type FieldError } from '../validation/field.ts';
import { checkRules } from './check-rules.ts';
import { ratchetedRules, validateRules } from './rules.ts';
import { RULES, type Schema, type ValidationRule } from './schema.ts';
import { validateSchema } from './validate-schema.ts';

const STRING: Schema = { type: 'string' };
const FIELDS: Readonly<Record<string, Schema>> = {
  n: { type: 'integer' },
  ratio: { type: 'number' },
  port: { 'x-kubernetes-int-or-string': true },
  namespace: { ...STRING, nullable: true },
  'a-b.c': STRING,
  at: { ...STRING, format: 'date-time' },
  wait: { ...STRING, format: 'duration' },
  names: { type: 'array', items: STRING },
  tags: { type: 'array', maxItems: 5, items: { ...STRING, maxLength: 9 }, 'x-kubernetes-list-type': 'set' },
  limits: { type: 'object', additionalProperties: { type: 'integer' } },
};

const rootOf = (spec: Schema): Schema => ({ type: 'object', properties: { spec } });
const schemaOf = (...rules: (string | ValidationRule)[]): Schema =>
  rootOf({
    type: 'object',
    properties: FIELDS,
    [RULES]: rules.map((rule) => (typeof rule === 'string' ? { rule } : rule)),
  });
const lines = (errors: readonly FieldError[]): string[] => errors.map(({ field, message }) => `${field}: ${message}`);
const check = (schema: Schema): string[] => lines(validateSchema(schema, 's', false, checkRules));

function validate(schema: Schema, spec: unknown, old?: unknown): string[] {
  expect(check(schema)).toEqual([]);
  return lines(
    validateRules({ schema, path: '', value: { spec }, old: old === undefined ? undefined : { spec: old } }, []),
  );
}

describe('a definition', () => {
  it.each<[string | ValidationRule, string]>([
    ['has(self.nope)', "compilation failed: ERROR: <input>:1:4: undefined field 'nope'"],
    ["self.n == '1'", "found no matching overload for '_==_' applied to '(int, string)'"],
    ['self.n', 'cel expression must evaluate to a bool'],
    [{ rule: 'true', messageExpression: 'self.n' }, 'messageExpression must evaluate to a string'],
    [{ rule: 'true', optionalOldSelf: true }, 'may not be set if oldSelf is not used in rule'],
    [
      "self.names.all(name, name.contains('a string'))",
      'estimated rule cost exceeds budget by factor of more than 100x',
    ],
  ])('with the rule %j is refused', (rule, text) => {
    expect(check(schemaOf(rule))[0]).toContain(text);
  });

  it('has no oldSelf in a list without keys, and no default that breaks a rule', () => {
    const items: Schema = { type: 'integer', [RULES]: [{ rule: 'self == oldSelf' }] };
    expect(check(rootOf({ type: 'array', items })).join()).toContain(
      'uncorrelatable portion of the schema within s.properties[spec]',
    );
    expect(check(rootOf({ type: 'integer', default: 0, [RULES]: [{ rule: 'self > 0' }] }))).toEqual([
      's.properties[spec].default: Invalid value: 0: failed rule: self > 0',
    ]);
  });
});

describe('an object', () => {
  it('has the types of its schema', () => {
    const schema = schemaOf(
      "self.ratio + 0.5 == 1.5 && type(self.port) == string && self.a__dash__b__dot__c == 'x'",
      '!has(self.namespace) && !has(self.__namespace__)',
      "self.at + self.wait == timestamp('2026-01-03T00:00:00Z')",
      "self.tags == ['b', 'a'] && (self.tags + ['a', 'c']).size() == 3 && self.names != ['b', 'a']",
    );
    const spec = {
      ratio: 1,
      port: 'web',
      'a-b.c': 'x',
      namespace: null,
      at: '2026-01-01T00:00:00Z',
      wait: '2d',
      tags: ['a', 'b'],
      names: ['a', 'b'],
    };
    expect(validate(schema, spec)).toEqual([]);
    expect(validate(schema, { ...spec, ratio: 2, namespace: 'a', wait: '1h', tags: ['a'] })).toHaveLength(4);
  });

  it('gets the message, the reason and the field of a rule', () => {
    const schema = schemaOf(
      'self.n > 1',
      {
        rule: 'false',
        messageExpression: "'n is ' + string(self.n)",
        reason: 'FieldValueForbidden',
        fieldPath: ".limits['cpu']",
      },
      { rule: 'false', messageExpression: 'self.namespace', message: 'fixed' },
      'self.ratio > 1.0',
      'self.port > 1',
    );
    expect(validate(schema, { n: 1, port: 'web' })).toEqual([
      'spec: Invalid value: failed rule: self.n > 1',
      'spec.limits[cpu]: Forbidden: n is 1',
      'spec: Invalid value: fixed',
      'spec: Invalid value: "object": no such key: ratio evaluating rule: self.ratio > 1.0',
      `spec: Invalid value: "object": 'no such overload': call arguments did not match a supported operator, function or macro signature for rule: self.port > 1`,
    ]);
  });

  it('meets a transition rule only in an update, unless oldSelf is optional', () => {
    const schema = schemaOf('self.n > oldSelf.n', {
      rule: 'oldSelf.hasValue() || self.n == 0',
      optionalOldSelf: true,
      message: 'start at 0',
    });
    expect(validate(schema, { n: 1 })).toEqual(['spec: Invalid value: start at 0']);
    expect(validate(schema, { n: 1 }, { n: 1 })).toEqual(['spec: Invalid value: failed rule: self.n > oldSelf.n']);
  });

  it('gets only a warning for a wrong part that did not change', () => {
    const schema = rootOf({ type: 'array', items: { type: 'integer', [RULES]: [{ rule: 'self > 0' }] } });
    const value = { spec: [0] };
    expect(validateRules({ schema, path: '', value, old: { spec: [0] } }, [])).toEqual([]);
    expect(ratchetedRules(value)).toEqual(['spec[0]: Invalid value: 0: failed rule: self > 0']);
    expect(validate(schema, [0, 1], [0])).toHaveLength(1);
  });

  it('is not checked while a field is missing, or after a rule that costs too much', () => {
    const schema = schemaOf('lists.range(self.n).size() > 0', 'false');
    expect(lines(validateRules({ schema, path: '', value: {}, old: undefined }, [required('spec')])).join()).toMatch(
      /^<nil>: Invalid value: null: some validation rules/,
    );
    expect(validate(schema, { n: 2_000_000 })).toEqual([
      expect.stringContaining('call cost exceeds limit for rule: lists.range'),
    ]);
  });
});
