import { VISITORS, type PassedCall } from '../../observe/model/call-graph.ts';
import type { FollowStep } from '../../observe/model/follow-step.ts';
import type { Observed } from '../../observe/model/writes.ts';
import { callGraphOf } from '../../observe/selectors/call-graph.ts';
import { callsOfRequest } from '../../observe/selectors/request-calls.ts';
import { span } from '../../observe/selectors/time-text.ts';
import type { Chain } from './follow.ts';
import { chainOfRequest } from './request-chain.ts';

/** A request's steps in the Calls view: one for each arrow that it passes, and then its result. */
export function chainOfCalls(model: Observed, id: string | undefined): Chain {
  const whole = chainOfRequest(model, id);
  const result = whole.steps.at(-1);
  if (id === undefined || result === undefined) return whole;
  const { parties, calls } = callGraphOf(model.world);
  const nameOf = (party: string): string => parties.find((one) => one.id === party)?.name ?? party;
  const passed = callsOfRequest(model.world, model.history, id);
  const steps = passed.flatMap((use, index): FollowStep | [] => {
    const call = calls.find((one) => one.id === use.id);
    if (call === undefined) return [];
    const caller = call.from === VISITORS ? 'A visitor' : nameOf(call.from);
    return {
      key: `call ${index}`,
      at: use.began,
      part: 'connection',
      label: nameOf(call.to),
      says: `${caller} calls ${nameOf(call.to)}${outcomeText(use)}.`,
      actors: [],
      calls: passed.slice(0, index + 1),
      bad: use.failed,
    };
  });
  return { steps: [...steps, { ...result, at: Math.max(result.at, passed.at(-1)?.began ?? 0), calls: passed }] };
}

function outcomeText({ began, ended, failed }: PassedCall): string {
  if (ended === undefined) return ', and has no response yet';
  return `, and ${failed ? 'the call fails' : 'gets a response'} after ${span(ended - began)}`;
}
