import { describe, expect, it } from 'vitest';
import { RELEASES } from '../../api/releases.ts';
import { manifestSchema } from './yaml-schema.ts';

describe("the editor's schema", () => {
  it('knows the fields of a Deployment and rejects others', () => {
    const text = JSON.stringify(manifestSchema());
    expect(text).toContain('"title":"Deployment"');
    const schema: {
      definitions: Record<string, { properties: object; additionalProperties: boolean; required: string[] }>;
    } = JSON.parse(text);
    expect(Object.keys(schema.definitions['DeploymentSpec']?.properties ?? {})).toContain('replicas');
    expect(schema.definitions['DeploymentSpec']?.required).toEqual(['selector', 'template']);
    expect(schema.definitions['PodSpec']?.additionalProperties).toBe(false);
  });

  it.each(['"title":"MutatingAdmissionPolicy"', '"schedulingGroup"'])('has %s only from 1.36 on', (text) => {
    const has = (version: '1.35' | '1.36') => JSON.stringify(manifestSchema([], {}, RELEASES[version])).includes(text);
    expect([has('1.35'), has('1.36')]).toEqual([false, true]);
  });
});
