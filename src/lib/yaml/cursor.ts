/** go-yaml rejects the text. The message is go-yaml's. */
export class YamlError extends Error {
  override readonly name = 'YamlError';
  /** Where the parser stopped, counted from 0. The number in the message can differ. */
  line: number | undefined;
}

/** go-yaml omits a line with the number 0. */
export function errorAt(line: number, problem: string, actualLine?: number): YamlError {
  const error = new YamlError(`yaml: ${line === 0 ? '' : `line ${line}: `}${problem}`);
  error.line = actualLine;
  return error;
}

/** A position in a YAML text. Lines and columns count from 0. */
export class YamlCursor {
  readonly #text: string;
  offset = 0;
  line = 0;
  column = 0;

  constructor(text: string) {
    this.#text = text;
  }

  /** Empty at the end. */
  char(): string {
    return this.#text.charAt(this.offset);
  }

  /** The pattern must be sticky. */
  sees(pattern: RegExp): boolean {
    pattern.lastIndex = this.offset;
    return pattern.test(this.#text);
  }

  seesDocumentMarker(): boolean {
    return this.column === 0 && this.sees(/(?:---|\.\.\.)(?![^ \t\n])/y);
  }

  /** Consumes the match of a sticky pattern, or nothing. */
  take(pattern: RegExp): string {
    return this.sees(pattern) ? this.advance(pattern.lastIndex - this.offset) : '';
  }

  /** Consumes the text before the next match of a global pattern, or the whole rest. */
  takeUntil(pattern: RegExp): string {
    pattern.lastIndex = this.offset;
    return this.advance((pattern.exec(this.#text)?.index ?? this.#text.length) - this.offset);
  }

  advance(length = 1): string {
    const taken = this.#text.slice(this.offset, this.offset + length);
    this.offset += taken.length;
    this.column += taken.length;
    for (let at = taken.indexOf('\n'); at >= 0; at = taken.indexOf('\n', at + 1)) {
      this.line++;
      this.column = taken.length - at - 1;
    }
    return taken;
  }

  /** Errors in tokens count lines from 1, unlike errors in the structure. */
  error(problem: string): YamlError {
    return errorAt(this.line === 0 ? 0 : this.line + 1, problem, this.line);
  }
}
