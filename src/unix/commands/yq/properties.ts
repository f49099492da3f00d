// What a node has besides its value. `.a | style` reads a property, and `.a style = "double"` writes it.
import { NotSimulated, YqError, type Node } from './nodes.ts';

interface Property {
  readonly read?: (node: Node) => string;
  readonly write: (node: Node, value: string) => void;
}

const commentLines = (text: string, mark: string): string => text && text.replace(/^(?:# ?)?/gm, mark);
const commentText = (lines: string | null | undefined): string => (lines ?? '').replace(/^#? ?/gm, '').trim();

const tag: Property = { read: (node) => node.tag, write: (node, value) => (node.tag = value) };

export const PROPERTIES: Readonly<Record<string, Property>> = {
  comments: {
    write(node, value) {
      if (value !== '') throw new NotSimulated('assigning text to comments');
      Object.assign(node, { comment: null, commentBefore: null, commentAfter: null, header: '', footer: '' });
    },
  },
  footcomment: {
    read: (node) => commentText(node.footer),
    write(node, value) {
      if (node.parent && value !== '') throw new NotSimulated('foot comments inside a document');
      node.footer = value && `${commentLines(value, '# ')}\n`;
    },
  },
  headcomment: {
    read: (node) => commentText(node.header?.replace(/^---.*\n/gm, '') || node.commentBefore),
    write: (node, value) => Object.assign(node, { header: '', commentBefore: commentLines(value, ' ') }),
  },
  linecomment: {
    read: (node) => commentText(node.comment),
    write: (node, value) => (node.comment = commentLines(value, ' ')),
  },
  style: {
    read: (node) => node.style ?? '',
    write(node, value) {
      if (!/^(?:double|flow|folded|literal|single|tagged|)$/.test(value)) throw new YqError(`unknown style ${value}`);
      Object.assign(node, { style: value, showsTag: value === 'tagged' });
    },
  },
  tag,
  type: tag,
};
