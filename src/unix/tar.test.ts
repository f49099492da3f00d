import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { packTar, unpackTar } from './tar.ts';

const ENTRIES = [
  { name: 'web/', text: '' },
  { name: 'web/index.html', text: '<h1>Grüße</h1>\n' },
  { name: `${'d'.repeat(60)}/${'f'.repeat(60)}`, text: 'x'.repeat(513) },
  { name: 'web/home', text: '', link: 'index.html' },
];

describe('tar', () => {
  it('unpacks its own archives', () => {
    expect(unpackTar(packTar(ENTRIES))).toEqual(ENTRIES);
  });

  it("writes archives that the system's tar reads", () => {
    const listed = execFileSync('tar', ['tf', '-'], { input: packTar(ENTRIES), encoding: 'utf8' });
    expect(listed.trimEnd().split(/\r?\n/)).toEqual(ENTRIES.map(({ name }) => name));
  });

  it('rejects other files', () => {
    expect(unpackTar('no archive')).toBeUndefined();
    expect(unpackTar('x'.repeat(1024))).toBeUndefined();
  });
});
