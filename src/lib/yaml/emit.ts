import { isObject } from '../json.ts';
import { plainIsString } from './scalar.ts';

interface Style {
  /** The version of go-yaml whose key order, numbers and escapes to imitate. */
  readonly goYaml?: 2 | 3;
  readonly listIndent: number;
  /** Text is folded at the first space after this column. */
  readonly width: number;
}

const STYLES = {
  /** As sigs.k8s.io/yaml prints it. */
  kubectl: { goYaml: 2, listIndent: 0, width: 80 },
  /** As go-yaml v3 prints it for Helm's toYamlPretty. */
  pretty: { goYaml: 3, listIndent: 2, width: Infinity },
  /** As people and yq write it. */
  editor: { listIndent: 2, width: Infinity },
} satisfies Record<string, Style>;

/** Prints data so that Kubernetes reads the same data back. Models goyaml.v2's emitter. */
export function emitYaml(value: unknown, style: keyof typeof STYLES = 'kubectl'): string {
  const emitter = new Emitter(STYLES[style]);
  emitter.node(value, -1, 'root');
  return emitter.finish();
}

const MAX_SIMPLE_KEY = 128;
const MIN_INT64 = Number(-(1n << 63n));
const UINT64_END = Number(1n << 64n);
/** go-yaml counts emoji and other characters above U+FFFF as unprintable. */
const ASTRAL = /[\u{10000}-\u{10ffff}]/u;

type Place = 'root' | 'value' | 'item';

class Emitter {
  private readonly style: Style;
  private out = '';
  private column = 0;

  constructor(style: Style) {
    this.style = style;
  }

  finish(): string {
    return `${this.out}\n`;
  }

  /** `indent`: indentation of the parent collection, -1 at the root. */
  node(value: unknown, indent: number, place: Place): void {
    if (Array.isArray(value) && value.length > 0) return this.sequence(value, indent, place);
    if (isObject(value)) {
      const keys = Object.keys(value).filter((key) => value[key] !== undefined);
      if (this.style.goYaml !== undefined) keys.sort((a, b) => compareYamlKeys(a, b, this.style.goYaml));
      if (keys.length > 0) return this.mapping(value, keys, indent, place);
    }
    if (place === 'value' || place === 'item') this.put(place === 'value' ? ' ' : '');
    this.scalar(value, indent);
  }

  private sequence(items: readonly unknown[], indent: number, place: Place): void {
    const own = place === 'root' ? 0 : place === 'value' ? indent + this.style.listIndent : indent + 2;
    items.forEach((item, index) => {
      if (!(index === 0 && place === 'item') && !(index === 0 && place === 'root')) this.newline(own);
      this.put('- ');
      this.node(item, own, 'item');
    });
  }

  private mapping(value: Record<string, unknown>, keys: readonly string[], indent: number, place: Place): void {
    const own = place === 'root' ? 0 : indent + 2;
    keys.forEach((key, index) => {
      if (!(index === 0 && place !== 'value')) this.newline(own);
      if (this.style.goYaml !== undefined && (key.length > MAX_SIMPLE_KEY || key.includes('\n'))) {
        this.put('? ');
        this.scalarText(key, own, false);
        this.newline(own);
        this.put(': ');
        return this.node(value[key], own, 'item');
      }
      this.scalarText(key, own, true);
      this.put(':');
      this.node(value[key], own, 'value');
    });
  }

  private scalar(value: unknown, indent: number): void {
    if (typeof value === 'string') return this.scalarText(value, indent, false);
    if (Array.isArray(value)) return this.put('[]');
    if (isObject(value)) return this.put('{}');
    if (typeof value === 'number') return this.put(numberText(value, this.style));
    this.put(value === null || value === undefined ? 'null' : String(value));
  }

  private scalarText(text: string, indent: number, key: boolean): void {
    const facts = analyze(text, this.style);
    const inner = Math.max(0, indent) + 2;
    if (text.includes('\n') && !key && facts.blockAllowed) return this.literal(text, inner);
    if (!text.includes('\n') && plainIsString(text)) {
      if (facts.plainAllowed) return this.folded(text, inner, key, false);
      if (facts.singleAllowed) {
        this.put("'");
        this.folded(text.replaceAll("'", "''"), inner, key, true);
        return this.put("'");
      }
    }
    this.doubleQuoted(text, inner, key);
  }

  /** Breaks plain and single-quoted text at a space after the best width. */
  private folded(text: string, indent: number, key: boolean, quoted: boolean): void {
    if (this.column + text.length <= this.style.width || !text.includes(' ')) return this.put(text);
    let spaces = false;
    for (let i = 0; i < text.length; i++) {
      const char = text[i] ?? '';
      const inside = !quoted || (i > 0 && i < text.length - 1);
      if (char === ' ' && !key && !spaces && this.column > this.style.width && inside && text[i + 1] !== ' ')
        this.newline(indent);
      else this.put(char);
      spaces = char === ' ';
    }
  }

  private doubleQuoted(text: string, indent: number, key: boolean): void {
    this.put('"');
    let spaces = false;
    const chars = [...text];
    chars.forEach((char, i) => {
      const canBreak =
        char === ' ' && !key && !spaces && this.column > this.style.width && i > 0 && i < chars.length - 1;
      if (canBreak) {
        this.newline(indent);
        if (chars[i + 1] === ' ') this.put('\\');
      } else this.put(escapeDouble(char, this.style));
      spaces = char === ' ';
    });
    this.put('"');
  }

  private literal(text: string, indent: number): void {
    const hint = text.startsWith(' ') || text.startsWith('\n') ? '2' : '';
    const chomp = !text.endsWith('\n') ? '-' : text === '\n' || text.endsWith('\n\n') ? '+' : '';
    this.put(`|${hint}${chomp}`);
    const lines = (text.endsWith('\n') ? text.slice(0, -1) : text).split('\n');
    for (const line of lines) {
      if (line === '') this.out += '\n';
      else this.newline(indent);
      this.put(line);
    }
  }

  private newline(indent: number): void {
    this.out += `\n${' '.repeat(indent)}`;
    this.column = indent;
  }

  private put(text: string): void {
    this.out += text;
    this.column += ASTRAL.test(text) ? [...text].length : text.length;
  }
}

function numberText(value: number, { goYaml }: Style): string {
  if (Number.isNaN(value)) return '.nan';
  if (!Number.isFinite(value)) return value > 0 ? '.inf' : '-.inf';
  // sigs.k8s.io/yaml converts through JSON, which turns whole floats into integers.
  const isInteger = goYaml === 2 && Number.isInteger(value) && value >= MIN_INT64 && value < UINT64_END;
  const isExtreme = Math.abs(value) >= 1e6 || (value !== 0 && Math.abs(value) < 1e-4);
  const text = goYaml !== undefined && isExtreme && !isInteger ? value.toExponential() : String(value);
  return text.replace(/e([+-])(\d)$/, 'e$10$2');
}

interface ScalarFacts {
  readonly plainAllowed: boolean;
  readonly singleAllowed: boolean;
  readonly blockAllowed: boolean;
}

/** Models yaml_emitter_analyze_scalar, for block context. */
function analyze(text: string, { goYaml }: Style): ScalarFacts {
  if (text === '') return { plainAllowed: false, singleAllowed: true, blockAllowed: false };
  const unprintable =
    (goYaml !== undefined && ASTRAL.test(text)) ||
    /[^\t\n\x20-\x7e\x85\xa0-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]|\ufeff/u.test(text);
  const special = unprintable || text.includes('\t');
  const indicators =
    /^[#,[\]{}&*!|>'"%@`]/.test(text) ||
    /^[-?:](?:[ \u2028\u2029]|$)/.test(text) ||
    /^(?:---|\.\.\.)/.test(text) ||
    /:(?:[ \u2028\u2029]|$)/.test(text) ||
    /[ \u2028\u2029]#/.test(text);
  const edgeSpace = text.startsWith(' ') || text.endsWith(' ');
  const edgeBreak = text.startsWith('\n') || text.endsWith('\n');
  const spaceBreak = / \n/.test(text);
  const multiline = text.includes('\n');
  return {
    plainAllowed: !special && !indicators && !edgeSpace && !edgeBreak && !multiline,
    singleAllowed: !special && !spaceBreak && !multiline,
    blockAllowed: !(goYaml === 3 ? unprintable : special) && !spaceBreak && !text.endsWith(' '),
  };
}

const DOUBLE_ESCAPES: Readonly<Record<string, string>> = {
  '\0': '\\0',
  '\x07': '\\a',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\v': '\\v',
  '\f': '\\f',
  '\r': '\\r',
  '\x1b': '\\e',
  '"': '\\"',
  '\\': '\\\\',
  '\x85': '\\N',
  '\u2028': '\\L',
  '\u2029': '\\P',
};

function escapeDouble(char: string, { goYaml }: Style): string {
  const known = DOUBLE_ESCAPES[char];
  if (known !== undefined) return known;
  const code = char.codePointAt(0) ?? 0;
  if (code > 0xffff && goYaml !== undefined) return `\\U${code.toString(16).toUpperCase().padStart(8, '0')}`;
  if ((code >= 0x20 && code <= 0x7e) || (code >= 0xa0 && code <= 0xd7ff) || (code >= 0xe000 && code !== 0xfeff))
    return char;
  return code <= 0xff
    ? `\\x${code.toString(16).toUpperCase().padStart(2, '0')}`
    : `\\u${code.toString(16).toUpperCase().padStart(4, '0')}`;
}

const LETTER = /\p{L}/u;
const DIGIT = /\d/;

/** Natural order: digits in keys compare as numbers, and other characters come before letters. Models goyaml.v2/sorter.go. */
export function compareYamlKeys(a: string, b: string, goYaml: 2 | 3 = 2): number {
  for (let i = 0; i < a.length && i < b.length; i++) {
    const x = a[i] ?? '';
    const y = b[i] ?? '';
    if (x === y) continue;
    const xLetter = LETTER.test(x);
    const yLetter = LETTER.test(y);
    if (xLetter && yLetter) return x < y ? -1 : 1;
    const lettersFirst = goYaml === 3 && DIGIT.test(a[i - 1] ?? '');
    if (xLetter || yLetter) return xLetter === lettersFirst ? -1 : 1;
    const one = digitsFrom(a, i, leadingDigit(a, b, i));
    const two = digitsFrom(b, i, leadingDigit(a, b, i));
    if (one.value !== two.value) return one.value < two.value ? -1 : 1;
    if (one.end !== two.end) return one.end - two.end;
    return x < y ? -1 : 1;
  }
  return a.length - b.length;
}

/** Zeros count only after another digit. */
function leadingDigit(a: string, b: string, at: number): number {
  if (a[at] !== '0' && b[at] !== '0') return 0;
  for (let j = at - 1; j >= 0 && DIGIT.test(a[j] ?? ''); j--) if (a[j] !== '0') return 1;
  return 0;
}

function digitsFrom(text: string, from: number, start: number): { value: number; end: number } {
  let value = start;
  let end = from;
  for (; end < text.length && DIGIT.test(text[end] ?? ''); end++) value = value * 10 + Number(text[end]);
  return { value, end };
}
