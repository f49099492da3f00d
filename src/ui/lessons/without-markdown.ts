/** A lesson's text as it is displayed, for speech and for the lab's roster. */
export const withoutMarkdown = (text: string): string =>
  text.replace(/\\([!-/:-@[-`{-~])|\[([^[\]]*)\]\([^()]*\)|`|\*\*/g, '$1$2');
