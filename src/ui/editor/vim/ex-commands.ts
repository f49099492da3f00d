import { Vim } from './buffer.ts';
import { setOptions, VimError } from './options.ts';
import { splitAtDelimiter } from './patterns.ts';
import { unknownCommand, type VimEditor } from './vim.ts';

interface Call {
  /** The range, or the cursor's line. */
  readonly first: number;
  readonly last: number;
  readonly hasRange: boolean;
  readonly force: boolean;
  readonly args: string;
}
type ExCommand = (vim: VimEditor, call: Call) => void;

const UNSAVED = 'E37: No write since last change (add ! to override)';

function write(vim: VimEditor, { args, force, hasRange }: Call, quit: boolean): void {
  const name = args.trim();
  if (hasRange || /^[!>+]|[\s%|$]/.test(name)) throw new VimError("Kubarium's vim only writes with :w and :w FILE");
  vim.write({ name, force, quit });
}

function quit(vim: VimEditor, { args, force }: Call): void {
  if (args !== '') throw new VimError(`E488: Trailing characters: ${args}`);
  if (vim.isModified && !force) throw new VimError(UNSAVED);
  vim.host.answer();
}

function shift(vim: VimEditor, { first, last, args }: Call, isRight: boolean): void {
  if (/[^<>]/.test(args)) throw new VimError(`E488: Trailing characters: ${args}`);
  for (let line = first; line <= last; line++) for (let i = 0; i <= args.length; i++) vim.indentLine(line, isRight);
}

/** Works from the bottom up, so that line numbers stay valid. */
function global(vim: VimEditor, { first, last, hasRange, args }: Call, isInverted: boolean): void {
  const [pattern = '', ...rest] = splitAtDelimiter(args);
  const [, substitution, deletion] = /^\s*(?:s(\W.*)|(d))$/.exec(rest.join(args[0])) ?? [];
  if ((substitution ?? deletion) === undefined) throw new VimError("Kubarium's vim only runs d and s after :g");
  const matching = new Set(vim.findAll(vim.usePattern(pattern)).map(({ range }) => range.startLineNumber - 1));
  if (matching.size === 0 && !isInverted) throw new VimError(`Pattern not found: ${vim.lastPattern}`);
  for (let line = hasRange ? last : vim.lastLine(); line >= (hasRange ? first : 0); line--) {
    if (matching.has(line) === isInverted) continue;
    if (substitution === undefined) vim.deleteLines(line, line);
    else vim.substitute(line, line, splitAtDelimiter(substitution));
  }
}

function registerOf({ args }: Call): string {
  if (!/^[a-z_]?$/i.test(args)) throw new VimError("Kubarium's vim takes a range here, such as :3,5d, but no count");
  return args;
}

/** Named as in vim's help, where the part in brackets is optional. */
const COMMANDS: Readonly<Record<string, ExCommand>> = {
  'w[rite] wa[ll]': (vim, call) => write(vim, call, false),
  'wq wqa[ll]': (vim, call) => write(vim, call, true),
  'x[it] xa[ll] exi[t]': (vim, call) => (vim.isModified ? write(vim, call, true) : vim.host.answer()),
  'q[uit] qa[ll]': quit,
  'e[dit]'(vim, { args, force }) {
    if (args !== '') throw new VimError("Kubarium's vim edits one file at a time");
    if (vim.isModified && !force) throw new VimError(UNSAVED);
    vim.editor.executeEdits('vim', [{ range: vim.model.getFullModelRange(), text: vim.host.savedText() }]);
  },
  'se[t] setl[ocal] setg[lobal]'(vim, { args }) {
    try {
      vim.message = { text: setOptions(vim.settings, args) };
    } finally {
      vim.applySettings();
    }
  },
  's[ubstitute]'(vim, { first, last, args, force }) {
    if (args === '') throw new VimError("Kubarium's vim needs the full form, :s/OLD/NEW/");
    if (!vim.substitute(first, last, splitAtDelimiter(force ? `!${args}` : args)))
      throw new VimError(`E486: Pattern not found: ${vim.lastPattern}`);
  },
  'g[lobal]': (vim, call) => global(vim, call, call.force),
  'v[global]': (vim, call) => global(vim, call, true),
  'd[elete]': (vim, call) => vim.setCursor(vim.deleteLines(call.first, call.last, registerOf(call)), undefined),
  'y[ank]': (vim, call) => vim.yankLines(call.first, call.last, registerOf(call)),
  '>': (vim, call) => shift(vim, call, true),
  '<': (vim, call) => shift(vim, call, false),
};

/** monaco-vim has these, but they would change every editor of the page until it reloads. */
const REMOVED = 'colo[rscheme] map im[ap] nm[ap] vm[ap] unmap';

export function defineExCommands(): void {
  for (const [spellings, command] of [...Object.entries(COMMANDS), [REMOVED, undefined] as const])
    for (const spelling of spellings.split(' ')) {
      const [prefix = '', rest = ''] = spelling.split(/[[\]]/);
      Vim.defineEx<VimEditor>(prefix + rest, prefix, (vim, { line, lineEnd, argString = '' }) => {
        if (command === undefined) throw new VimError(unknownCommand(prefix + rest));
        const start = line ?? vim.getCursor().line;
        const [first, last] = [Math.max(0, start), Math.max(0, lineEnd ?? start)];
        if (first > last || last > vim.lastLine()) throw new VimError('E16: Invalid range');
        const args = argString.replace(/^!?\s*/, '');
        command(vim, { first, last, hasRange: line !== undefined, force: argString.startsWith('!'), args });
      });
    }
  Vim.map('ZZ', ':x', 'normal');
  Vim.map('ZQ', ':q!', 'normal');
}
