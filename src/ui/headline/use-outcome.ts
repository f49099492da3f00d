import { useEffect, useMemo, useState } from 'react';
import type { Outcome, outcomeOfFaults } from '../../explain/faults/outcome.ts';
import type { Headline, Moment } from '../../explain/headline/headline.ts';
import { isCalm } from '../../explain/headline/index.ts';

/** The answer to the opening's question. It is undefined while it is too early to tell, and unless `isAsked`. */
export function useOutcome(moment: Moment, isAsked: boolean): Outcome | undefined {
  const [code, setCode] = useState<{ readonly outcomeOfFaults: typeof outcomeOfFaults }>();
  useEffect(() => {
    if (isAsked) void import('../../explain/faults/outcome.ts').then(setCode);
  }, [isAsked]);
  return useMemo(() => (isAsked ? code?.outcomeOfFaults(moment) : undefined), [code, moment, isAsked]);
}

/** The answer may only take the status line from the fault's own story, not from a rollout or a selection. */
export function leavesRoomForOutcome(headline: Headline, { history }: Moment): boolean {
  const { topic, subject, origin } = headline;
  if (topic === 'selection') return false;
  const isCausedByFault = history.faults.items.some(({ at }) => at === origin?.at);
  const isAboutMachine = subject?.kind === 'machine' || subject?.kind === 'component';
  return isCalm(headline) || topic === 'fault' || isCausedByFault || isAboutMachine;
}
