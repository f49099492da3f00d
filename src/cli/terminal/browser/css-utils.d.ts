// This entry leaves out css-tree's tables of properties, but its types don't describe it.
declare module 'css-tree/utils' {
  export { string, url } from 'css-tree';
}
