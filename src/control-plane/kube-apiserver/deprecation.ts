// Models apiserver/pkg/endpoints/deprecation.
import { customOf } from '../../api/custom-type.ts';
import type { Kind } from '../../api/kind.ts';
import { COMPONENT_STATUS, ENDPOINTS } from '../../api/kinds/index.ts';

const DEPRECATED = new Map([
  [COMPONENT_STATUS, 'v1 ComponentStatus is deprecated in v1.19+'],
  [ENDPOINTS, 'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice'],
]);

/** The warning for requests to a deprecated API. */
export const deprecationOf = (kind: Kind): string | undefined => DEPRECATED.get(kind) ?? customOf(kind)?.deprecation;
