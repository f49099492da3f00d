/** A word before expansion. */
export type Word = readonly Part[];
export type Part =
  | { readonly kind: 'text'; readonly text: string; readonly quoted: boolean }
  | {
      readonly kind: 'parameter';
      readonly name: string;
      readonly operator?: string;
      readonly argument?: Word;
      readonly quoted: boolean;
    }
  | {
      readonly kind: 'command';
      readonly list: List;
      readonly quoted: boolean;
      /** `<(…)` stands for a file with the output. */
      readonly asFile?: boolean;
    }
  | { readonly kind: 'arithmetic'; readonly expression: Word; readonly quoted: boolean };

export interface Redirect {
  readonly descriptor: number;
  readonly operator: '<' | '>' | '>>' | '>&' | '<&' | '<<' | '&>';
  readonly target: Word;
}

export interface Assignment {
  readonly name: string;
  readonly value: Word;
  /** `name=(a b)` of bash. */
  readonly items?: readonly Word[];
  /** `name+=value` of bash. */
  readonly append?: boolean;
}

export type Node =
  | {
      readonly kind: 'simple';
      readonly assignments: readonly Assignment[];
      readonly words: readonly Word[];
      /** Arrays after a word such as `local`. */
      readonly arrays?: readonly Assignment[];
      readonly redirects: readonly Redirect[];
    }
  /** `((expression))` of bash. */
  | { readonly kind: 'arithmetic'; readonly expression: Word; readonly redirects: readonly Redirect[] }
  | { readonly kind: 'group' | 'subshell'; readonly body: List; readonly redirects: readonly Redirect[] }
  | {
      readonly kind: 'if';
      readonly branches: readonly { readonly condition: List; readonly body: List }[];
      readonly otherwise?: List;
      readonly redirects: readonly Redirect[];
    }
  | {
      readonly kind: 'while';
      readonly until: boolean;
      readonly condition: List;
      readonly body: List;
      /** The third part of `for ((i = 0; i < 3; i++))`. */
      readonly step?: Word;
      readonly redirects: readonly Redirect[];
    }
  | {
      readonly kind: 'for';
      readonly name: string;
      readonly words?: readonly Word[];
      readonly body: List;
      readonly redirects: readonly Redirect[];
    }
  | {
      readonly kind: 'case';
      readonly subject: Word;
      readonly items: readonly { readonly patterns: readonly Word[]; readonly body: List }[];
      readonly redirects: readonly Redirect[];
    }
  | { readonly kind: 'condition'; readonly condition: Condition; readonly redirects: readonly Redirect[] }
  | { readonly kind: 'function'; readonly name: string; readonly body: Node };

export interface Pipeline {
  readonly negated: boolean;
  /** After the word `time`. */
  readonly timed?: boolean;
  readonly commands: readonly Node[];
}
/** `a && b || c`, optionally with `&` at the end. */
export interface AndOr {
  readonly first: Pipeline;
  readonly rest: readonly { readonly operator: '&&' | '||'; readonly pipeline: Pipeline }[];
  readonly background: boolean;
  /** The original text, for background jobs. */
  readonly text?: string;
}
export type List = readonly AndOr[];

export class SyntaxError extends Error {
  override readonly name = 'SyntaxError';
}

/** The contents of `[[ … ]]`. */
export type Condition =
  | { readonly kind: 'and' | 'or'; readonly left: Condition; readonly right: Condition }
  | { readonly kind: 'not'; readonly of: Condition }
  /** The operands of `test`: `-f FILE`, `A -lt B`, or one text. */
  | { readonly kind: 'test'; readonly words: readonly Word[] }
  | { readonly kind: 'match'; readonly subject: Word; readonly operator: string; readonly pattern: Word };
