import { expandPattern, expandText, type Expander } from './expand.ts';
import type { Task } from '../task.ts';
import type { Condition } from './ast.ts';
import { matchesPattern } from './pattern.ts';

/** Evaluates a condition as bash does. Unlike `test`, it knows patterns, and words do not split. */
export async function evaluateCondition(
  shell: Expander & { readonly task: Task },
  condition: Condition,
  test: (args: readonly string[]) => Promise<boolean>,
): Promise<boolean> {
  const evaluate = (part: Condition): Promise<boolean> => evaluateCondition(shell, part, test);
  switch (condition.kind) {
    case 'and':
      return (await evaluate(condition.left)) && evaluate(condition.right);
    case 'or':
      return (await evaluate(condition.left)) || evaluate(condition.right);
    case 'not':
      return !(await evaluate(condition.of));
    case 'test': {
      const args: string[] = [];
      for (const word of condition.words) args.push(await expandText(shell, word));
      await shell.task.refreshProc(args);
      return test(args);
    }
    case 'match':
      return matches(shell, condition);
  }
}

async function matches(
  shell: Expander & { readonly task: Task },
  { subject, operator, pattern }: Extract<Condition, { kind: 'match' }>,
): Promise<boolean> {
  const text = await expandText(shell, subject);
  if (operator === '<' || operator === '>') {
    const other = await expandText(shell, pattern);
    return operator === '<' ? text < other : text > other;
  }
  if (operator !== '=~') return matchesPattern(await expandPattern(shell, pattern), text) === (operator !== '!=');
  const source = await expandText(shell, pattern);
  const { posixRegexp } = await shell.task.wait(shell.task.env.load(() => import('../commands/regexp.ts')));
  // An invalid expression matches nothing.
  const match = posixRegexp(source, true)?.exec(text) ?? null;
  for (const [index, part = ''] of (match ?? []).entries()) shell.set(`BASH_REMATCH[${index}]`, part);
  return match !== null;
}
