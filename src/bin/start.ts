import { join } from 'node:path';
import { kubeconfigFor } from '../gateway/page-gateway.ts';
import { parseWords } from '../lib/node-arguments.ts';
import { PAGE_SYNTAX, servePage } from './commands/page.ts';
import { exitWith } from './exit.ts';

/** `npm start`: serves the page of a checkout, and keeps the kubeconfig there. */
export async function start(words: readonly string[], root: string): Promise<void> {
  try {
    const { flags } = parseWords(words, PAGE_SYNTAX);
    await servePage(join(root, 'dist'), flags, (port) => kubeconfigFor(root, port));
  } catch (error) {
    exitWith(error);
  }
}
