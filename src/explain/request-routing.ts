// The part of a Gateway in a request, from the record of its proxy.
import type { Routing } from '../observe/model/history.ts';

const nameIn = (key: string): string => key.slice(key.indexOf('/') + 1);

/** `matched rule 1 of HTTPRoute shop and chose Service shop-v2` */
export function choiceText({ rule, backend }: Routing): string {
  if (rule === undefined) return 'found no matching rule';
  const service = backend === undefined ? '' : ` and chose Service ${nameIn(backend.service)}`;
  return `matched rule ${rule.index + 1} of HTTPRoute ${nameIn(rule.route)}${service}`;
}

export const gatewayText = ({ gateway }: Routing): string => `Gateway ${nameIn(gateway)}`;

/** Why a Gateway answered by itself. Undefined: a pod has answered. */
export function whyGatewayAnswered(routing: Routing): string | undefined {
  const { gateway, status, result, reason = '' } = routing;
  const answered = `Gateway ${nameIn(gateway)} returned ${status}`;
  if (result === 'forwarded') return undefined;
  if (result === 'redirected') return `${answered}: its route has a redirect.`;
  return `${answered}: ${reason.charAt(0).toLowerCase()}${reason.slice(1)}.`;
}
