import type { Exchange } from '../../../sim/net/http.ts';
import type { RequestContext } from '../context.ts';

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
