import { expect, it } from 'vitest';
import { sanitizeCss } from './sanitize-css.ts';

it.each([
  'a:hover > b { color: red; width: calc(1px + 2%) }',
  '@media (width < 30em) { a::after { content: "url(/a)" } }',
  'a { background: url(data:image/png;base64,AA==), url( "data:image/png;base64,AA==" ); fill: url(#b) }',
])('keeps %s', (css) => expect(sanitizeCss(css)).toBe(css));

it.each([
  ['url(/a)', ' blocked()'],
  ['URL("/a")', ' blocked("/a")'],
  ['\\75rl(/a)', ' blocked(/a)'],
  ['-webkit-image-set(var(--a) 1x)', ' blocked(var(--a) 1x)'],
  ['@import "/a";', '@blocked  "/a";'],
  ['@\\69mport "/a";', '@blocked  "/a";'],
  ['ur/* <b> */l(/a)', 'ur/**/l(/a)'],
  ['url("data:image/svg+xml,<svg/>")', 'url("data:image/svg+xml,\\3c svg/>")'],
])('turns %s into %s', (css, expected) => expect(sanitizeCss(css)).toBe(expected));
