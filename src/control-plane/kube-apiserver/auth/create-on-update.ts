import { forbiddenByAuthorizer } from '../auth.ts';
import type { AdmissionAttributes, Server } from '../server.ts';

/** A PUT or a server-side apply that creates its object also needs the verb `create`. Models the handlers' withAuthorization. */
export function authorizeCreation({ authorizer }: Server, { request, user, kind }: AdmissionAttributes): void {
  if (request === undefined || request.info.verb === 'create' || request.info.resource !== kind.plural) return;
  const attributes = { ...request.info, verb: 'create' };
  const { allowed, reason } = authorizer.authorize(user, attributes);
  if (!allowed) throw forbiddenByAuthorizer(user, attributes, reason);
}
