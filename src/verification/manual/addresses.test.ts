// Gives each address in the documents to the parsers of the page.
import { expect, it } from 'vitest';
import { readAddress } from '../../ui/embed/address.ts';
import { exampleNamed } from '../../ui/examples/examples.ts';
import { EXPERIMENTS } from '../../ui/examples/experiments.ts';
import { loadAddress } from '../../ui/lessons/open-lesson.ts';
import { recordingInLink } from '../../ui/share/run-link.ts';
import { optionsFromUrl } from '../../ui/share/share-link.ts';
import { ALL_FILES, matches, readPage } from './pages.testing.ts';

/** `#lesson=NAME`, `#r=…` and `#run=` only show a form. */
const FORM = /=(?:[A-Z.]*|…)$/;
const ADDRESSES = ALL_FILES.flatMap((file) => matches(readPage(file), /[\s`"(]([^\s`"(#]*#[\w-]+=[^\s`")]*)/g));
const [PARAMETERS = ''] = matches(readPage('saved-runs.md'), /generated: parameters(.*?)<!-- end/gs);

async function open(address: string): Promise<void> {
  const url = new URL(address, 'https://example.com/');
  const words = new URLSearchParams(url.hash.slice(1));
  // The page ignores a misspelled parameter.
  for (const name of words.keys()) expect(PARAMETERS).toContain(`\`${name}\``);
  if (url.pathname.endsWith('/embed.html')) await readAddress(url);
  if (words.has('lesson') || words.has('lesson-text')) await loadAddress(url.hash);
  if (words.has('example')) expect(exampleNamed(words.get('example') ?? '')).toBeDefined();
  if (words.has('experiment')) expect(EXPERIMENTS.map(({ name }) => name)).toContain(words.get('experiment'));
  recordingInLink(words);
  optionsFromUrl(url.hash, false);
}

it.each([...new Set(ADDRESSES)].filter((address) => !FORM.test(address)))('%s opens', open);

it('finds the address of an iframe', () => {
  expect(ADDRESSES).toContainEqual(expect.stringContaining('embed.html?view='));
});

it.each(['#example=shop', '#lesson=none', '#worker=2', '#zones=9', '#r=cut', 'embed.html?view=none#lesson=tour'])(
  '%s does not open',
  (address) => expect(open(address)).rejects.toThrow(),
);
