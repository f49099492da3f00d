// What the text of a typed line tells about its effect.

const READS =
  /^\s*(?:k(?:ubectl)?\s+(?:-n\s+\S+\s+)?(?:get|describe|logs|top|explain|events|version|api-\w+|cluster-info|wait|diff|rollout\s+(?:status|history))\b|(?:ls|cat|echo|pwd|date|clear|help|history|sleep|curl)\b|(?:xdg-)?open\s|visit(?:\s+\S+)?\s*$)[^;&>\n]*$/;
const QUOTED = /'[^']*'|"[^"]*"/g;
/** A pipe into anything but a text filter, such as `| ssh NODE tee FILE`. */
const PIPES_ON = /\|(?!\s*(?:awk|base64|cat|column|cut|e?grep|head|jq|less|more|sed|sort|tail|tr|uniq|wc)\b)/;

/** A guess that the line changes nothing. */
export const isReadOnly = (line: string): boolean => READS.test(line) && !PIPES_ON.test(line.replace(QUOTED, ''));

const HERE_DOCUMENT = /(<<-? *['"]?(\w+)[^\n]*)\n(?:[^\n]*\n)*?\t*\2$/gm;
/** A command that stays on the laptop, with its arguments and the operator that follows it. */
const LOCAL_COMMAND =
  /^\s*(?:echo|printf|cat|tee|sed|awk|grep|jq|base64|envsubst|mkdir|cd|cp|mv|rm|touch|chmod|tar|openssl|sleep|vim?|nano)(?![\w-])(?:'[^']*'|"(?:[^"\\]|\\[^])*"|\\[^]|>&|[^|;&\n'"\\])*(?:[|;&\n]+|$)/;

/** The line from its first command that reaches beyond the laptop. It is empty if there is none. */
function withoutLocalCommands(line: string): string {
  let rest = line.replace(HERE_DOCUMENT, '$1');
  for (let match = LOCAL_COMMAND.exec(rest); match !== null; match = LOCAL_COMMAND.exec(rest))
    rest = rest.slice(match[0].length);
  return rest.trim();
}

/** The part that did the work: `kubectl apply -f -` in `echo '{…}' | kubectl apply -f -`. */
export const workingPart = (line: string): string => withoutLocalCommands(line) || line;

/** The line only prepares files on the laptop. Like a file saved in the editor, it has no effect until another command uses them. */
export const onlyEditsFiles = (line: string): boolean =>
  !isReadOnly(line) && withoutLocalCommands(line) === '' && !/\$\(\s*(?:k|kubectl|ssh|helm)\b/.test(line);
