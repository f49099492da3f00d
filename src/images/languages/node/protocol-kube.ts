// The calls and events of the module `kubarium:client`. Objects cross as JSON texts.

/** Some objects of one kind. */
export interface Selection {
  /** A kind, a plural, or a plural with its group: `Website`, `websites`, `websites.example.com`. */
  readonly kind: string;
  readonly apiVersion?: string | undefined;
  /** Undefined: all namespaces. Kinds without a namespace ignore it. */
  readonly namespace?: string | undefined;
  readonly labelSelector?: string | undefined;
  readonly fieldSelector?: string | undefined;
}

export interface ApiCall extends Selection {
  readonly verb: 'get' | 'list' | 'create' | 'update' | 'apply' | 'patch' | 'status' | 'delete' | 'bind';
  readonly name?: string | undefined;
  readonly body?: string | undefined;
  readonly contentType?: string | undefined;
  readonly fieldManager?: string | undefined;
}

export type ApiFailure = {
  readonly type: 'failure';
  readonly message: string;
  /** The server's Status. Absent: no server answered. */
  readonly status?: string;
  /** Node's code for a network failure. */
  readonly code?: string;
};

/** `apiVersion` and `kind` name the objects, because the items of a list lack both. */
export type ApiResult =
  ApiFailure | { readonly type: 'success'; readonly body: string; readonly apiVersion: string; readonly kind: string };

export type ChangeType = 'ADDED' | 'MODIFIED' | 'DELETED';

/** A watch goes on after a failure. */
export type WatchEvent = ApiFailure | { readonly type: ChangeType; readonly object: string };

export interface KubernetesCalls {
  kubeCall(handle: number, call: ApiCall): void;
  kubeWatch(handle: number, selection: Selection): void;
  /** The handler has ended, so the next change may follow. Returns the seconds until a failed change comes again. */
  kubeDone(handle: number, hasFailed: boolean): number;
  kubeStop(handle: number): void;
  /** The pod's namespace and name. */
  kubeIdentity(): { readonly namespace: string; readonly pod: string };
}
