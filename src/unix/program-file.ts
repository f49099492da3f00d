// A file of a built-in program has no code. It names the image's content and the program.

/** A file that runs a program of another image's content. Init containers copy such programs for others. */
export const compiledProgram = (program: string, original: string): string => `\x7fELF ${program} ${original}\n`;

/** The text of a script that Kubarium models. Any other text at its path is the user's, and runs instead. */
export const modelledScript = (program: string, original: string): string =>
  `#!/bin/sh\n# Kubarium runs a model of this script: ${program} ${original}\n`;

export function programIn(text: string): { readonly program: string; readonly original: string } | undefined {
  const [, program, original] =
    /^(?:\x7fELF|#!.*\n# Kubarium runs a model of this script:) (\S+) (\S+)\n/.exec(text) ?? [];
  return program === undefined || original === undefined ? undefined : { program, original };
}

export const isProgram = (text: string): boolean => text.startsWith('#!') || programIn(text) !== undefined;
