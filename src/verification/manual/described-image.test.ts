import { expect, it } from 'vitest';
import { MAX_RESPONSE_LENGTH } from '../../images/custom/template.ts';
import { MEBIBYTE } from '../../lib/limits.ts';
import { parseYaml } from '../../lib/yaml/index.ts';
import { readCustomImage } from '../../oci/custom-image.ts';
import { MAX_ENTRIES, MAX_TEMPLATE_LENGTH } from '../../api/image-file/schema.ts';
import { PLACEHOLDER_FORMS } from '../../api/image-file/placeholders.ts';
import { readPage } from './pages.testing.ts';

const PAGE = readPage('images.md');

it("accepts the manual's example of routes", () => {
  const [, example = ''] = /^```yaml\n([\s\S]*?)^```/m.exec(PAGE) ?? [];
  expect(readCustomImage(parseYaml(example))).toHaveProperty(['routes', 'POST /like', 'increment'], 'likes');
});

it('lists the placeholders and limits of routes', () => {
  const limits = [
    `${MAX_ENTRIES} routes`,
    MAX_TEMPLATE_LENGTH.toLocaleString('en-US'),
    `${MAX_RESPONSE_LENGTH / MEBIBYTE} MiB`,
  ];
  const rows = Object.keys(PLACEHOLDER_FORMS).map((kind) => `| \`\${${kind}`);
  expect([...limits, ...rows].filter((text) => !PAGE.includes(text))).toEqual([]);
});
