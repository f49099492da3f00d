import { isAlias, isCollection, isPair, isScalar, parseDocument } from 'yaml';
import type { Alias, Document } from 'yaml';
import { limitText, MAX_DEPTH, MAX_TEXT_LENGTH, MEBIBYTE } from './limits.ts';

export const MAX_LENGTH = 8 * MEBIBYTE;
export const MAX_ALIASES = 10_000;
const TOO_DEEP = limitText(`${MAX_DEPTH} levels of nesting`);

class Refusal extends Error {}

export type CheckedYaml =
  | { readonly problem: string }
  /** `targets`: the node of each alias. */
  | { readonly problem?: undefined; readonly document: Document.Parsed; readonly targets: ReadonlyMap<Alias, unknown> };

/** Parses a document, and checks that it stays small when its aliases are expanded. It may still have syntax errors. */
export function parseChecked(text: string, options: Parameters<typeof parseDocument>[1]): CheckedYaml {
  if (text.length > MAX_LENGTH)
    return { problem: `yaml: ${limitText(`${MAX_LENGTH / MEBIBYTE} MiB for one document`)}` };
  try {
    const document = parseDocument(text, options);
    if (document.errors.some(({ code }) => code === 'RESOURCE_EXHAUSTION')) throw new Refusal(TOO_DEEP);
    const expansion = new Expansion(document.errors.length === 0);
    expansion.visit(document.contents, 0, false);
    return { document, targets: expansion.targets };
  } catch (error) {
    if (error instanceof Refusal) return { problem: `yaml: ${error.message}` };
    // The library's parser recurses. A text that fills the stack is deeper than the limit in every browser.
    if (error instanceof RangeError || (error instanceof Error && error.name === 'InternalError'))
      return { problem: `yaml: ${TOO_DEEP}` };
    throw error;
  }
}

/** Walks through a document as a decoder does. Models the counts of go-yaml's decode.go. */
class Expansion {
  readonly targets = new Map<Alias, unknown>();
  readonly #anchors = new Map<string, unknown>();
  readonly #open = new Set<unknown>();
  readonly #followsAliases: boolean;
  #decoded = 0;
  #aliased = 0;
  #length = 0;

  constructor(followsAliases: boolean) {
    this.#followsAliases = followsAliases;
  }

  visit(node: unknown, depth: number, isAliased: boolean): void {
    if (isPair(node)) {
      for (const part of [node.key, node.value]) this.visit(part, depth, isAliased);
      return;
    }
    this.#count(isAliased);
    if (depth > MAX_DEPTH) throw new Refusal(TOO_DEEP);
    if (isAlias(node)) return this.#followsAliases ? this.visit(this.#target(node), depth, true) : undefined;
    if (!isScalar(node) && !isCollection(node)) return;
    if (node.anchor !== undefined && !isAliased) this.#anchors.set(node.anchor, node);
    if (isScalar(node)) {
      this.#length += node.source?.length ?? 0;
      if (this.#length > MAX_TEXT_LENGTH)
        throw new Refusal(limitText(`${MAX_TEXT_LENGTH / MEBIBYTE} MiB for one text`));
      return;
    }
    this.#open.add(node);
    for (const item of node.items) this.visit(item, depth + 1, isAliased);
    this.#open.delete(node);
  }

  #target(alias: Alias): unknown {
    const target = this.targets.get(alias) ?? this.#anchors.get(alias.source);
    if (target === undefined) throw new Refusal(`unknown anchor '${alias.source}' referenced`);
    if (this.#open.has(target)) throw new Refusal(`anchor '${alias.source}' value contains itself`);
    if (this.targets.set(alias, target).size > MAX_ALIASES) throw new Refusal(limitText(`${MAX_ALIASES} aliases`));
    return target;
  }

  #count(isAliased: boolean): void {
    this.#decoded++;
    if (isAliased) this.#aliased++;
    // The allowed share falls from 99 % at 400,000 nodes to 10 % at 4,000,000.
    const allowed = 0.99 - 0.89 * Math.min(1, Math.max(0, (this.#decoded - 400_000) / 3_600_000));
    if (this.#aliased > 100 && this.#decoded > 1_000 && this.#aliased / this.#decoded > allowed)
      throw new Refusal('document contains excessive aliasing');
  }
}
