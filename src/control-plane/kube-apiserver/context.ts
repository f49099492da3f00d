import type { Exchange } from '../../sim/net/http.ts';
import type { User } from './auth.ts';
import type { Accepted } from './negotiate.ts';
import type { RequestInfo } from './request-info.ts';
import type { Yaml } from './plain-json.ts';
import type { StageRecorder } from './stage-recorder.ts';
import type { KubernetesRelease } from '../../api/releases.ts';

/** The context of a write: the user, the field manager and the warnings. */
export type WriteContext = Pick<RequestContext, 'user' | 'manager' | 'warnings' | 'audit'> | RequestContext;

/** A request while the server handles it. */
export interface RequestContext {
  readonly exchange: Exchange;
  readonly release: KubernetesRelease;
  readonly info: RequestInfo;
  readonly query: URLSearchParams;
  readonly user: User;
  readonly accepted: Accepted;
  readonly userAgent: string;
  readonly stages: StageRecorder;
  /** The owner of the written fields. */
  readonly manager: string;
  /** Texts for `Warning` headers, in order. */
  readonly warnings: string[];
  /** The objects of a list: those in the answer, and those that came from etcd instead of the cache. */
  listed?: { readonly sent: number; readonly decoded?: number; readonly decodedBytes?: number };
  /** Present if the server has an audit log. */
  readonly audit?: AuditRecord | undefined;
  /** Present if the request's headers mention YAML. It cannot write if only the body is YAML. */
  readonly yaml?: Yaml;
}

/** The server has one only with `--audit-policy-file` and `--audit-log-path`. */
export interface AuditLog {
  record(exchange: Exchange): AuditRecord;
}

/** The log's entries about one request. */
export interface AuditRecord {
  /** The same exchange. The log notes its answer. */
  readonly exchange: Exchange;
  /** The server knows the user now. */
  begin(ctx: RequestContext, auditId: string): void;
  annotate(key: string, value: string): void;
}
