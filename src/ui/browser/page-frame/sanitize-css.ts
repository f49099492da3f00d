import { tokenize, tokenTypes } from 'css-tree/tokenizer';

/** These load what a string names, even when the string comes from a variable. An escape could spell any of them. */
const LOADS = /^(@import|(src|image|(-webkit-)?image-set)\()$|\\/i;
const LOCAL_URL = /^url\(\s*["']?(data:|#)/i;

/** Invalidates every rule or declaration that would load something other than a data URL. */
export function sanitizeCss(css: string): string {
  let result = '';
  tokenize(css, (type, start, end) => {
    const token = css.slice(start, end);
    const isRemote = /^url\(/i.test(token) && !LOCAL_URL.test(css.slice(start, end + 16));
    switch (type) {
      case tokenTypes.AtKeyword:
        result += LOADS.test(token) ? '@blocked ' : token;
        break;
      case tokenTypes.Function:
        result += isRemote || LOADS.test(token) ? ' blocked(' : token;
        break;
      case tokenTypes.Url:
      case tokenTypes.BadUrl:
        result += isRemote ? ' blocked()' : escapeMarkup(token);
        break;
      case tokenTypes.Comment:
        result += '/**/';
        break;
      default:
        result += type === tokenTypes.String ? escapeMarkup(token) : token;
    }
  });
  return result;
}

/** DOMPurify drops a style sheet that seems to contain markup, as an inline SVG image does. */
const escapeMarkup = (token: string): string => token.replaceAll('<', '\\3c ');
