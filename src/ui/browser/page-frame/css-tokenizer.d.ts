// This entry leaves out css-tree's tables of properties, but its types don't describe it.
declare module 'css-tree/tokenizer' {
  export { tokenize, tokenTypes } from 'css-tree';
}
