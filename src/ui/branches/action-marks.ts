import type { UserAction } from '../../proof/actions.ts';
import type { Micros } from '../../sim/env.ts';
import type { History } from '../../observe/model/history.ts';

/** A place on the timeline that offers "Without it?" for the actions there. */
export interface ActionMark {
  readonly at: Micros;
  /** The time that it may cover. */
  readonly room: Micros;
  readonly actions: readonly UserAction[];
}

/** Shares of the timeline's width. Actions that are nearer than `MARK` share one mark. */
const MARK = 0.04;
const TEXT = 0.07;
const MAX_ACTIONS = 12;

/** Only faults and commands that wrote something have a flag, and so only they get a mark. */
export function actionMarks(
  actions: readonly UserAction[],
  { faults, commands }: Pick<History, 'faults' | 'commands'>,
  end: Micros,
): ActionMark[] {
  const flagged = new Set(faults.items.map(({ at }) => actions.findLast((one) => one.at <= at && one.healedAt !== at)));
  for (const { at, action, writes } of commands.items) {
    const line = action.by === 'terminal' ? (action.line.split('\n', 1)[0] ?? '') : '';
    if (writes.length > 0) flagged.add(actions.findLast((one) => one.at <= at && one.text.startsWith(line)));
  }
  const groups: { at: Micros; actions: UserAction[] }[] = [];
  for (const action of actions.filter((one) => flagged.has(one))) {
    const last = groups.at(-1);
    if (last !== undefined && action.at - last.at < end * MARK) last.actions.push(action);
    else groups.push({ at: action.at, actions: [action] });
  }
  return groups.map(({ at, actions: near }, i) => ({
    at,
    room: Math.min(end * TEXT, (groups[i + 1]?.at ?? end) - at),
    actions: near.slice(-MAX_ACTIONS),
  }));
}
