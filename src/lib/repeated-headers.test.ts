import { expect, it } from 'vitest';
import { headerValues, joinHeaderValues, withSeparateValues } from './repeated-headers.ts';

const groupsIn = (header: string) =>
  headerValues(withSeparateValues({ 'impersonate-group': header })['impersonate-group']);

it('keeps a comma inside a group name', () => {
  expect(groupsIn(joinHeaderValues(['CN=dev,OU=people']))).toEqual(['CN=dev,OU=people']);
});

it("splits the groups of a real client's request in an older recording", () => {
  expect(groupsIn('dev, ops')).toEqual(['dev', 'ops']);
});
