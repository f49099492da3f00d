// The kinds of gateway.networking.k8s.io/v1, with the fields that Kubarium's controller supports. They are custom resources.
import type { Condition, KubeObject, LabelSelector } from '../types.gen.ts';

export const GATEWAY_GROUP = 'gateway.networking.k8s.io';
/** An owner must be in the namespace of its object, so a Gateway's Service names it in this annotation. */
export const GATEWAY_ANNOTATION = 'kubarium.example/gateway';

export interface Reference {
  readonly group?: string;
  readonly kind?: string;
  readonly namespace?: string;
  readonly name: string;
  readonly port?: number;
}

export interface GatewayClass extends KubeObject {
  readonly spec: { readonly controllerName: string; readonly description?: string; readonly parametersRef?: Reference };
  readonly status?: { readonly conditions?: readonly Condition[] };
}

export interface RouteKind {
  readonly group?: string;
  readonly kind: string;
}

export interface Listener {
  readonly name: string;
  readonly port: number;
  readonly protocol: string;
  readonly hostname?: string;
  readonly tls?: { readonly certificateRefs?: readonly Reference[] };
  readonly allowedRoutes?: {
    readonly kinds?: readonly RouteKind[];
    readonly namespaces?: { readonly from?: string; readonly selector?: LabelSelector };
  };
}

export interface ListenerStatus {
  readonly name: string;
  readonly attachedRoutes: number;
  readonly supportedKinds?: readonly RouteKind[];
  readonly conditions: readonly Condition[];
}

export interface Gateway extends KubeObject {
  readonly spec: {
    readonly gatewayClassName: string;
    readonly listeners: readonly Listener[];
    readonly addresses?: readonly unknown[];
    readonly infrastructure?: {
      readonly labels?: Readonly<Record<string, string>>;
      readonly annotations?: Readonly<Record<string, string>>;
      readonly parametersRef?: Reference;
    };
  };
  readonly status?: {
    readonly addresses?: readonly { readonly type?: string; readonly value: string }[];
    readonly conditions?: readonly Condition[];
    readonly listeners?: readonly ListenerStatus[];
  };
}

export interface Pair {
  readonly name: string;
  readonly value: string;
}

export interface Match {
  readonly path?: { readonly type?: string; readonly value?: string };
  readonly method?: string;
  readonly headers?: readonly Pair[];
  readonly queryParams?: readonly Pair[];
}

export interface HeaderModifier {
  readonly set?: readonly Pair[];
  readonly add?: readonly Pair[];
  readonly remove?: readonly string[];
}

export interface Rewrite {
  readonly hostname?: string;
  readonly path?: { readonly replaceFullPath?: string; readonly replacePrefixMatch?: string };
}

export interface Redirect extends Rewrite {
  readonly scheme?: string;
  readonly port?: number;
  readonly statusCode?: number;
}

export interface Filter {
  readonly requestHeaderModifier?: HeaderModifier;
  readonly responseHeaderModifier?: HeaderModifier;
  readonly requestRedirect?: Redirect;
  readonly urlRewrite?: Rewrite;
}

export interface BackendRef extends Reference {
  readonly weight?: number;
  readonly filters?: readonly Filter[];
}

export interface RouteRule {
  readonly matches?: readonly Match[];
  readonly filters?: readonly Filter[];
  readonly backendRefs?: readonly BackendRef[];
  readonly timeouts?: { readonly request?: string; readonly backendRequest?: string };
}

export interface ParentRef extends Reference {
  readonly sectionName?: string;
}

export interface ParentStatus {
  readonly parentRef: ParentRef;
  readonly controllerName: string;
  readonly conditions: readonly Condition[];
}

export interface HTTPRoute extends KubeObject {
  readonly spec: {
    readonly parentRefs?: readonly ParentRef[];
    readonly hostnames?: readonly string[];
    readonly rules?: readonly RouteRule[];
  };
  readonly status?: { readonly parents?: readonly ParentStatus[] };
}

export interface ReferenceGrant extends KubeObject {
  readonly spec?: {
    readonly from: readonly { readonly group: string; readonly kind: string; readonly namespace: string }[];
    readonly to: readonly { readonly group: string; readonly kind: string; readonly name?: string }[];
  };
}
