import { strToU8, Zip, ZipDeflate, ZipPassThrough, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { MAX_ZIP_FILES, unpack } from './unpack.ts';

/** As learning platforms write it: without sizes in the local headers. Bytes are stored, and texts are compressed. */
function streamedZip(...files: (readonly [string, string | Uint8Array])[]): Buffer {
  const pieces: Uint8Array[] = [];
  const zip = new Zip((_, piece) => pieces.push(piece));
  for (const [name, content] of files) {
    const entry = typeof content === 'string' ? new ZipDeflate(name) : new ZipPassThrough(name);
    zip.add(entry);
    entry.push(typeof content === 'string' ? strToU8(content) : content, true);
  }
  zip.end();
  return Buffer.concat(pieces);
}

async function list(bytes: Uint8Array): Promise<string[]> {
  const found = await unpack({ name: 'z', size: bytes.length, read: async () => bytes });
  return found.map((entry) => `${entry.file}: ${'text' in entry ? entry.text : entry.problem}`);
}

const DIRECTORY = 'PK\x01\x02';
const NESTED = streamedZip(['a', 'A'], ['in.zip', zipSync({ x: strToU8('X') })], ['b', 'B'], ['b', 'C']);

it('loses no file behind a nested ZIP, or with a repeated name', async () => {
  expect(await list(NESTED)).toEqual([
    'z/a: A',
    'z/in.zip: Nested ZIPs are not supported. Extract this one first.',
    'z/b: B',
    'z/b: C',
  ]);
});

it('reports a download that was cut at any point', async () => {
  for (let size = 4; size < NESTED.length; size++)
    expect(await list(NESTED.subarray(0, size))).toEqual([expect.stringContaining('download may be incomplete')]);
});

it('reads UTF-8 names without their flag, and backslashes', async () => {
  const zip = streamedZip(['Élève\\a.json', 'A'], ['folder\\', ''], ['folder\\Thumbs.db', 'x']);
  zip.writeUInt16LE(8, 6);
  zip.writeUInt16LE(8, zip.indexOf(DIRECTORY) + 8);
  expect(await list(zip)).toEqual(['z/Élève/a.json: A']);
});

it('reads ZIP64', async () => {
  // printf A > a; zip -X -fz z.zip a
  const zip =
    'UEsDBC0AAAAAAPB7nF2LntnT//////////8BABQAYQEAEAABAAAAAAAAAAEAAAAAAAAAQVBLAQIeAy0AAAAAAPB7nF2LntnTAQAAAP////8BAAwAAAAAAAEAAACkgQAAAABhAQAIAAEAAAAAAAAAUEsGBiwAAAAAAAAAHgMtAAAAAAAAAAAAAQAAAAAAAAABAAAAAAAAADsAAAAAAAAANAAAAAAAAABQSwYHAAAAAG8AAAAAAAAAAQAAAFBLBQYAAAAAAQABADsAAAD/////AAA=';
  expect(await list(Buffer.from(zip, 'base64'))).toEqual(['z/a: A']);
});

it.each([
  [8, 'The file is password-protected.'],
  [10, 'The file uses an unsupported compression method.'],
  [42, 'The file is damaged.'],
])('keeps the other files if byte %i of an entry is wrong', async (offset, problem) => {
  const zip = streamedZip(['a', 'A'], ['b', 'B']);
  zip[zip.indexOf(DIRECTORY) + offset] = 9;
  expect(await list(zip)).toEqual([`z/a: ${problem}`, 'z/b: B']);
});

it('says so when it stops at the limit', async () => {
  const zip = streamedZip(...Array.from({ length: MAX_ZIP_FILES + 1 }, (_, i) => [`${i}`, strToU8('A')] as const));
  expect((await list(zip)).slice(MAX_ZIP_FILES)).toEqual([expect.stringContaining('more than 2000 files')]);
});
