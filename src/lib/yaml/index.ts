// The way to read or write YAML. Kubernetes reads `on` as true and `0o17` as 15, so a general library's output can change its meaning.
// Only block.ts is imported directly, which keeps the parser out of the page's first load.
export { emitYaml } from './emit.ts';
export { emitKyaml } from './kyaml.ts';
export { MAX_ALIASES, MAX_LENGTH, parseChecked } from './limits.ts';
export * from './mistakes.ts';
export {
  firstYamlDocument,
  nonEmptyYamlDocuments,
  parseNewerYaml,
  parseYaml,
  repeatedKeys,
  splitYamlDocuments,
  YamlError,
} from './parse.ts';
export { readYaml } from './read-cached.ts';
export { plainIsString, resolvePlain } from './scalar.ts';
export type { YamlNode } from './tree.ts';
