import { normalText } from '../decode-text.ts';
import { limitText, MAX_DEPTH, MAX_TEXT_LENGTH, MEBIBYTE } from '../limits.ts';
import { errorAt } from './cursor.ts';
import { tooDeep, yamlTree, type YamlNode } from './tree.ts';

export const MAX_LENGTH = 8 * MEBIBYTE;
export const MAX_ALIASES = 10_000;

/** Parses a document, and checks that it stays small when its aliases are expanded. Throws YamlError. */
export function parseChecked(text: string): YamlNode {
  if (text.length > MAX_LENGTH) throw errorAt(0, limitText(`${MAX_LENGTH / MEBIBYTE} MiB for one document`));
  const root = yamlTree(normalText(text));
  new Expansion().visit(root, 0, false);
  return root;
}

/** Walks through a document as a decoder does. Models the counts of go-yaml's decode.go. */
class Expansion {
  #aliases = 0;
  #decoded = 0;
  #aliased = 0;
  #length = 0;

  visit(node: YamlNode, depth: number, isAliased: boolean): void {
    this.#count(isAliased);
    if (depth > MAX_DEPTH) throw tooDeep();
    if (node.kind === 'alias') {
      if (!isAliased && ++this.#aliases > MAX_ALIASES) throw errorAt(0, limitText(`${MAX_ALIASES} aliases`));
      this.visit(node.target, depth, true);
    } else if (node.kind === 'scalar') {
      this.#length += node.text.length;
      if (this.#length > MAX_TEXT_LENGTH) throw errorAt(0, limitText(`${MAX_TEXT_LENGTH / MEBIBYTE} MiB for one text`));
    } else
      for (const item of node.kind === 'list' ? node.items : node.pairs.flat()) this.visit(item, depth + 1, isAliased);
  }

  #count(isAliased: boolean): void {
    this.#decoded++;
    if (isAliased) this.#aliased++;
    // The allowed share falls from 99 % at 400,000 nodes to 10 % at 4,000,000.
    const allowed = 0.99 - 0.89 * Math.min(1, Math.max(0, (this.#decoded - 400_000) / 3_600_000));
    if (this.#aliased > 100 && this.#decoded > 1_000 && this.#aliased / this.#decoded > allowed)
      throw errorAt(0, 'document contains excessive aliasing');
  }
}
