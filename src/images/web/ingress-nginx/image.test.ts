import { expect, it } from 'vitest';
import { releasesOf } from '../../../oci/tags.ts';
import { ingressNginx } from './image.ts';

it('has the last patch releases of v1.13 and v1.14', () => {
  const tags = releasesOf(ingressNginx.tags).flatMap((release) => release.tags);
  expect(tags).toEqual(expect.arrayContaining(['v1.13.6', 'v1.13.9', 'v1.14.2', 'v1.14.5']));
});
