export function lintTargets(root: string): string[];
