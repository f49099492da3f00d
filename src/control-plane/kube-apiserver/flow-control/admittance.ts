// Delays or rejects requests by priority and fairness. Models apiserver/pkg/server/filters/priority-and-fairness.go and maxinflight.go.
import type { Env } from '../../../sim/env.ts';
import type { RequestContext } from '../context.ts';
import type { Deadlines } from '../deadlines.ts';
import type { Options } from '../options.ts';
import type { Admittance } from '../server.ts';
import { Fairness } from './fairness.ts';
import type { Flow, FlowControl } from './flow-control.ts';
import { MaxInFlight, RETRY_AFTER_SECONDS } from './max-in-flight.ts';
import { seatsOf } from './work-estimate.ts';

/** A request waits at most this fraction of its time-out. */
const WAIT_DIVISOR = 4;

export function createAdmittance(
  env: Env,
  options: Options,
  deadlines: Deadlines,
  flowControl: FlowControl,
): Admittance {
  const { maxRequestsInFlight, maxMutatingRequestsInFlight, requestTimeout } = options;
  if (!options.priorityAndFairness) {
    const inFlight = new MaxInFlight(maxRequestsInFlight, maxMutatingRequestsInFlight);
    return (_server, ctx, answering, goOn) => {
      const leave = inFlight.enter(ctx.user, ctx.info);
      if (leave === undefined) return refuse(ctx, RETRY_AFTER_SECONDS);
      answering.onAnswer(leave);
      goOn();
    };
  }
  const seats = maxRequestsInFlight + maxMutatingRequestsInFlight;
  const fairness = new Fairness(env, deadlines, { seats, longestWait: Math.floor(requestTimeout / WAIT_DIVISOR) });
  return (server, ctx, answering, goOn) => {
    const flow = flowControl.classify(ctx.user, ctx.info);
    if (flow === undefined) return goOn();
    ctx.stages.add(`FlowSchema: ${flow.schema.metadata.name}`);
    ctx.stages.add(`priority level: ${flow.level.metadata.name}`);
    answering.headers = Object.assign({}, answering.headers, flow.headers);
    const seat: { leave?: () => void } = {};
    answering.onAnswer(() => seat.leave?.());
    seat.leave = fairness.enter(
      {
        flow,
        distinguisher: distinguisherOf(flow, ctx),
        width: (nominal) => seatsOf(server, ctx.info, ctx.query, nominal),
        run: goOn,
        waits: (giveUp) => ctx.exchange.on({ closed: giveUp }),
        refuse: (retryAfter) => refuse(ctx, retryAfter),
      },
      flowControl.levels,
    );
    // The answer may already exist before the seat can be released.
    if (answering.given()) seat.leave();
  };
}

function distinguisherOf({ schema }: Flow, { user, info }: RequestContext): string {
  switch (schema.spec.distinguisherMethod?.type) {
    case 'ByUser':
      return user.name;
    case 'ByNamespace':
      return info.namespace;
    default:
      return '';
  }
}

/** Models tooManyRequests, which sends no Status. */
function refuse(ctx: RequestContext, retryAfter: number): void {
  ctx.exchange.respond(429, 'Too many requests, please try again later.\n', {
    'cache-control': 'no-cache, private',
    'content-type': 'text/plain; charset=utf-8',
    'retry-after': String(retryAfter),
    'x-content-type-options': 'nosniff',
  });
}
