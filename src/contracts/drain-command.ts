import { shellWord } from '../lib/shell-word.ts';

/** The command behind every Drain of the page and the drills. Without `--force`, it refuses a node that has a Pod with no controller. */
export const drainCommand = (node: string): string =>
  `kubectl drain ${shellWord(node)} --ignore-daemonsets --delete-emptydir-data`;
