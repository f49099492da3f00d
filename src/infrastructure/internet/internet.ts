import { Internet, parseVisitorsInput, type Visit, type VisitorsInput } from '../../api/visitors.ts';
import type { Program } from '../../sim/env.ts';
import type { Exchange } from '../../sim/net/http.ts';
import { serveHttp } from '../../sim/net/http-server.ts';
import { serveNames } from './name-server.ts';
import { resultText, Visitors } from './visitors.ts';
import { serveWebsites } from './websites.ts';

/**
 * Visitors on the internet. The page sends them as inputs: `{"url":"http://10.0.0.21:30080/","every":500}`, `{"stop":"all"}`. The laptop's
 * command `visit` sends the same over the network.
 */
export const internet: Program = (env) => {
  serveNames(env);
  serveWebsites(env);
  const visitors = new Visitors(env);
  env.onInput((text) => {
    const input = parseVisitorsInput(text);
    if (input !== undefined) env.spawn(async () => void (await obey(visitors, input)));
  });
  serveHttp(env, `0.0.0.0:${Internet.port}`, (exchange) => env.spawn(() => answer(visitors, exchange)));
};

async function answer(visitors: Visitors, { request, respond }: Exchange): Promise<void> {
  if (request.method === 'GET') return respond(200, JSON.stringify(visitors.list()));
  const input = parseVisitorsInput(request.body);
  const { ok, text } = input === undefined ? { ok: false, text: 'unknown request' } : await obey(visitors, input);
  respond(ok ? 200 : 400, text);
}

async function obey(
  visitors: Visitors,
  input: VisitorsInput,
): Promise<{ readonly ok: boolean; readonly text: string }> {
  if ('stop' in input) {
    const stopped = visitors.stop(input.stop);
    return { ok: stopped, text: stopped ? '' : `no recurring requests to ${input.stop}` };
  }
  if (isRegular(input)) {
    const mistake = visitors.begin(input);
    return { ok: mistake === undefined, text: mistake ?? '' };
  }
  const result = await visitors.visit(input);
  return { ok: result.error === undefined, text: resultText(result) };
}

function isRegular(visit: Visit): visit is Visit & { readonly every: number } {
  return visit.every !== undefined;
}
