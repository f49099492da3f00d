import { describe, expect, it } from 'vitest';
import { ProtobufError, protobufToJson, UnknownKind } from './protobuf.ts';

const varint = (value: number): number[] => (value < 128 ? [value] : [(value % 128) + 128, ...varint(value >> 7)]);
const flag = (number: number, value: boolean): Buffer => Buffer.from([...varint(number * 8), Number(value)]);

function field(number: number, ...parts: (string | Buffer)[]): Buffer {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return Buffer.concat([Buffer.from([...varint(number * 8 + 2), ...varint(body.length)]), body]);
}

const request = (apiVersion: string, kind: string, ...fields: Buffer[]): Buffer =>
  Buffer.concat([Buffer.from('k8s\0'), field(1, field(1, apiVersion), field(2, kind)), field(2, ...fields)]);

function versionWith(...schema: Buffer[]): unknown {
  const version = field(7, field(4, field(1, ...schema)), field(5, field(1)));
  return JSON.parse(protobufToJson(request('apiextensions.k8s.io/v1', 'CustomResourceDefinition', field(2, version))));
}

describe('requests in protobuf', () => {
  it('give the fields of a schema the form that they have in JSON', () => {
    const text = field(5, 'string');
    const property = (name: string, ...schema: Buffer[]): Buffer => field(29, field(1, name), field(2, ...schema));
    const decoded = versionWith(
      property('list', field(24, field(1, text)), field(8, field(1, '["a"]'))),
      property('tuple', field(24, field(2, text), field(2, text))),
      property('map', field(30, flag(1, true), field(2, text))),
      property('closed', field(30, flag(1, false)), flag(37, false)),
      property('choice', field(20, field(1, '1')), field(20, field(1, '"b"')), field(20)),
      field(32, field(1, 'a'), field(2, field(2, 'b'))),
      flag(38, true),
    );
    const properties = {
      list: { items: { type: 'string' }, default: ['a'] },
      tuple: { items: [{ type: 'string' }, { type: 'string' }] },
      map: { additionalProperties: { type: 'string' } },
      closed: { additionalProperties: false },
      choice: { enum: [1, 'b', null] },
    };
    const openAPIV3Schema = { properties, dependencies: { a: ['b'] }, 'x-kubernetes-preserve-unknown-fields': true };
    expect(decoded).toHaveProperty('spec', {
      versions: [{ schema: { openAPIV3Schema }, subresources: { status: {} } }],
    });
  });

  it('are refused if schemas are nested too deeply', () => {
    let schema = field(5, 'string');
    for (let i = 0; i < 5000; i++) schema = field(28, schema);
    expect(() => versionWith(schema)).toThrow(ProtobufError);
  });

  it('do not take a custom kind for the built-in one of a similar group', () => {
    expect(protobufToJson(request('rbac.authorization.k8s.io/v1', 'Role'))).toContain('"Role"');
    expect(() => protobufToJson(request('apps.example.org/v1', 'Deployment'))).toThrow(UnknownKind);
  });
});
