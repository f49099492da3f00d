const PROGRAMS = /^(?:kubectl|etcdctl|ssh|fault|curl|cloud|visit|hey|openssl|cat|ls|git|docker) \S/;
/** A sentence names a command, such as `kubectl apply`, that fails without further words. */
const NAME_ONLY =
  /^(?:kubectl (?!(?:version|cluster-info|api-resources|api-versions|events)$)[a-z-]+|kubectl (?:rollout|set) [a-z]+|fault (?:kill|pause|power-off|power-on))$/;
/** A word that the learner must replace: `NAME`, `<pod>` or an ellipsis. */
const PLACEHOLDER = /(?<=[ /=])(?:(?:NAME|POD|NODE|ID|IP|URL|FILE|ADDRESS)\b(?!:)|<[a-z][\w -]*>)|…/;
/** Control characters and marks of direction would hide a part of the command from its reader. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u;

export interface Clickable {
  readonly lines: readonly string[];
  /** The start of a line that the learner must finish. */
  readonly start?: string;
}

/** The commands in a piece of code of a lesson's text. `language`: of a fenced block. Undefined: it is no command. */
export function clickableOf(code: string, language?: string): Clickable | undefined {
  const lines = code.split('\n');
  const isShell = language === 'sh' || ((language ?? '') === '' && lines.every((line) => PROGRAMS.test(line)));
  if (!isShell || code.trim() === '' || lines.some((line) => INVISIBLE.test(line))) return undefined;
  if (language !== 'sh' && NAME_ONLY.test(code)) return undefined;
  const gap = code.search(PLACEHOLDER);
  if (gap < 0) return { lines };
  return lines.length === 1 ? { lines: [], start: code.slice(0, gap) } : undefined;
}
