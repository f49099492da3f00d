// Holds back a run from the class, or from the teacher, until its owner agrees to share the Secrets in it.
import type { Input, InputAction } from '../../sim/session.ts';
import { askAboutSecrets } from '../share/ask-about-secrets.tsx';
import { importedSecrets, mayImportSecrets } from '../share/imported-secrets.ts';
import { useTeacher } from './teacher-link.ts';

/** The texts of the Secrets that this page's user has agreed to share, in any run or branch. */
const allowed = new Set<string>();

/** After a reload, the class already has the Secrets in the relay's copy of the run. */
export async function allowSecretsIn(inputs: readonly Input[]): Promise<void> {
  for (const { text } of await importedSecrets(inputs)) allowed.add(text);
}

/**
 * Resolves when the class may get the run's inputs, of which `added` are new. After a refusal, the class bar offers to ask again. Undo starts
 * a new session, whose run may no longer have the Secret.
 */
export async function waitForConsent(
  all: readonly InputAction[],
  added: readonly InputAction[],
  isStopped: () => boolean,
): Promise<void> {
  if (!mayImportSecrets(added)) return;
  while (!isStopped() && !(await ask(all, 'Everyone in the class')))
    if (!isStopped()) await new Promise<void>((askAgain) => useTeacher.setState({ withheld: { askAgain } }));
  if (!isStopped() && useTeacher.getState().withheld !== undefined) useTeacher.setState({ withheld: undefined });
}

export const mayShareWithTeacher = (inputs: readonly Input[]): Promise<boolean> =>
  ask(inputs, 'Your teacher wants a copy of your run, and');

async function ask(inputs: readonly InputAction[], audience: string): Promise<boolean> {
  const secrets = (await importedSecrets(inputs)).filter(({ text }) => !allowed.has(text));
  if (!(await askAboutSecrets(secrets, audience))) return false;
  for (const { text } of secrets) allowed.add(text);
  return true;
}
