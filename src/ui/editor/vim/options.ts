/** Its message appears in the status line. */
export class VimError extends Error {
  override readonly name = 'VimError';
}

/** vim's defaults, except that indentation is two spaces, because YAML forbids tabs. */
export const DEFAULT_OPTIONS = {
  autoindent: false,
  cursorline: false,
  expandtab: true,
  hlsearch: false,
  ignorecase: false,
  list: false,
  number: false,
  paste: false,
  relativenumber: false,
  shiftwidth: 2,
  smartcase: false,
  softtabstop: 0,
  tabstop: 2,
  wrap: true,
};
export type Options = typeof DEFAULT_OPTIONS;

const SHORT_NAMES: Readonly<Record<string, keyof Options>> = {
  ai: 'autoindent',
  cul: 'cursorline',
  et: 'expandtab',
  hls: 'hlsearch',
  ic: 'ignorecase',
  list: 'list',
  nu: 'number',
  paste: 'paste',
  rnu: 'relativenumber',
  scs: 'smartcase',
  sts: 'softtabstop',
  sw: 'shiftwidth',
  ts: 'tabstop',
  wrap: 'wrap',
};

/** `:set`. Returns the values that were asked for. As in vim, the arguments before a bad one take effect. */
export function setOptions(options: Record<keyof Options, number | boolean>, args: string): string {
  const shown: string[] = [];
  const all = Object.keys(options).map((name) => `${name}?`);
  for (const word of args.replace(/".*|^all$/, '').match(/\S+/g) ?? all) {
    const [, prefix = '', typed = '', suffix = ''] = /^(no|inv)?([a-z]*)(.*)$/.exec(word) ?? [];
    const name = Object.entries(SHORT_NAMES).find((names) => names.includes(typed))?.[1];
    if (name === undefined)
      throw new VimError(`E518: Unknown option: ${word} (:set all lists those of Kubarium's vim)`);
    const value = options[name];
    if (suffix === '&') options[name] = DEFAULT_OPTIONS[name];
    else if (typeof value === 'boolean') {
      if (suffix === '?') shown.push(value ? name : `no${name}`);
      else if (suffix !== '' && suffix !== '!') throw new VimError(`E474: Invalid argument: ${word}`);
      else options[name] = suffix === '!' || prefix === 'inv' ? !value : prefix !== 'no';
    } else if (prefix !== '' || /\d{5}/.test(suffix)) throw new VimError(`E474: Invalid argument: ${word}`);
    else if (suffix === '' || suffix === '?') shown.push(`${name}=${value}`);
    else if (!/^[=:]\d+$/.test(suffix)) throw new VimError(`E521: Number required after =: ${word}`);
    else if (name === 'tabstop' && Number(suffix.slice(1)) === 0)
      throw new VimError(`E487: Argument must be positive: ${word}`);
    else options[name] = Number(suffix.slice(1));
  }
  return shown.join('  ');
}

/** Applies the `set` lines, and returns the problems of all lines. Syntax colours are always on. */
export function readVimrc(options: Options, vimrc: string): string[] {
  return vimrc.split('\n').flatMap((line, index) => {
    if (/^[\s:]*(?:"|$|syn(?:tax)? (?:on|enable))/.test(line)) return [];
    try {
      const args = /^[\s:]*set?\s(.*)/.exec(line)?.[1];
      if (args === undefined) throw new VimError("ignored, because Kubarium's vim only reads set lines");
      setOptions(options, args);
      return [];
    } catch (error) {
      if (!(error instanceof VimError)) throw error;
      return `.vimrc line ${index + 1}: ${error.message}`;
    }
  });
}
