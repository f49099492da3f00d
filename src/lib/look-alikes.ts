// Slides and web pages replace ASCII characters with others that look almost the same.
export interface LookAlike {
  readonly pattern: RegExp;
  readonly plain: string;
  readonly name: string;
  readonly fix: string;
}

export const NO_BREAK_SPACE = /[\u00a0\u2007\u202f]/;

export const LOOK_ALIKES: readonly LookAlike[] = [
  { pattern: NO_BREAK_SPACE, plain: ' ', name: 'a no-break space', fix: 'Replace it with a normal space' },
  {
    pattern: /[\u2000-\u2006\u2008-\u200a\u3000]/,
    plain: ' ',
    name: 'a typographic space',
    fix: 'Replace it with a normal space',
  },
  { pattern: /[\u00ad\u200b\u2060]/, plain: '', name: 'an invisible character', fix: 'Type the line again' },
  { pattern: /[\u201c-\u201f]/, plain: '"', name: 'a curly quote (“ or ”)', fix: 'Replace it with "' },
  { pattern: /[\u2018-\u201b]/, plain: "'", name: 'a curly quote (‘ or ’)', fix: "Replace it with '" },
  { pattern: /[\u2010-\u2015\u2212]/, plain: '-', name: 'a long dash (– or —)', fix: 'Replace it with -' },
];

export const withPlainCharacters = (text: string, kinds = LOOK_ALIKES): string =>
  kinds.reduce((result, { pattern, plain }) => result.split(pattern).join(plain), text);
