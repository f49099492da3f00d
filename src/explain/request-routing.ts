// The part of a Gateway in a request, from the record of its proxy.
import type { Routing } from '../observe/model/history.ts';

const nameIn = (key: string): string => key.slice(key.indexOf('/') + 1);

/** `chose rule 1 of the HTTPRoute shop, and the Service shop-v2` */
export function choiceText({ rule, backend }: Routing): string {
  if (rule === undefined) return 'found no rule for it';
  const service = backend === undefined ? '' : `, and the Service ${nameIn(backend.service)}`;
  return `chose rule ${rule.index + 1} of the HTTPRoute ${nameIn(rule.route)}${service}`;
}

export const gatewayText = ({ gateway }: Routing): string => `the Gateway ${nameIn(gateway)}`;

/** Why a Gateway answered by itself. Undefined: a pod has answered. */
export function whyGatewayAnswered(routing: Routing): string | undefined {
  const { gateway, status, result, reason = '' } = routing;
  const answered = `The Gateway ${nameIn(gateway)} answered ${status}`;
  if (result === 'forwarded') return undefined;
  if (result === 'redirected') return `${answered}: its route has a redirect.`;
  return `${answered}: ${reason.charAt(0).toLowerCase()}${reason.slice(1)}.`;
}
