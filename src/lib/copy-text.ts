/**
 * An equal string with its own storage. This saves memory in two cases. A stored substring keeps its whole parent alive, unlike its copy.
 * And a concatenation shares its parts with other strings only until something reads its characters, so read the copy instead.
 */
export function copyOf(text: string): string {
  return ` ${text}`.slice(1);
}
