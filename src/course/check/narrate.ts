// Texts that help the author of a lesson to see what happened.
import { from, type Facts } from '../../observe/queries/facts.ts';
import { answerText, clausesOf, subjectOf } from '../findings.ts';
import type { Judge } from '../judge.ts';
import { SECOND, type Micros } from '../../sim/env.ts';
import type { TraceEvent } from '../../sim/trace.ts';

const told = new WeakSet<object>();

/** Tells the commands, faults and notices of a record that `facts` has just seen. */
export function narrate(facts: Facts, event: TraceEvent, listener: (text: string) => void): void {
  const tell = (text: string): void => listener(`[${(event.at / SECOND).toFixed(1)}s] ${text}`.trimEnd());
  if (event.kind === 'fault') tell(`${event.state}: ${event.command}`);
  if (event.kind === 'note' && event.note.type === 'command.end') {
    const { line, status } = event.note;
    tell(`$ ${line}${status === 0 ? '' : `   (exit code ${status})`}\n${facts.commands.at(-1)?.output ?? ''}`);
  }
  for (const notice of from(facts.notices, event.at)) {
    if (!told.has(notice)) tell(`notice ${notice.kind}: ${notice.text}`);
    told.add(notice);
  }
}

/** The present answers of the queries in a condition: `; count pods is 2`. */
export function stateOf(judge: Judge, condition: string, since: Micros, other?: Judge): string {
  return clausesOf(condition)
    .map(subjectOf)
    .map((query) => `; ${query} is "${answerText(judge.ask(query, since, other))}"`)
    .join('');
}
