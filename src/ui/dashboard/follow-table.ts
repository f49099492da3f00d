import { fitMetadata } from '../../observe/store/shapes.ts';
import { parseJson } from '../../lib/json-int64.ts';
import type { HttpStream } from '../../sim/net/http.ts';
import { asError, describeFailure, StatusError } from '../../cli/kubectl/errors.ts';
import { TABLE_TYPE } from '../../cli/kubectl/server.ts';
import type { Status } from '../../api/types.gen.ts';
import type { RawClient } from '../session/raw-client.ts';

export interface Column {
  readonly name: string;
  /** 0: always shown. Higher: only where there is room, as with `-o wide`. */
  readonly priority: number;
  readonly description: string;
}

export interface Owner {
  readonly apiVersion?: string;
  readonly kind: string;
  readonly name?: string;
  readonly uid: string;
  readonly controller?: boolean;
}

export interface Meta {
  readonly uid?: string;
  readonly name?: string;
  readonly namespace?: string;
  readonly creationTimestamp?: string;
  readonly resourceVersion?: string;
  readonly generation?: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly ownerReferences?: readonly Owner[];
}

export interface Row {
  readonly cells: readonly unknown[];
  readonly object: { readonly metadata: Meta };
}

/** What the API server has said about a kind. */
export interface TableState {
  readonly columns: readonly Column[];
  /** By uid. */
  readonly rows: ReadonlyMap<string, Row>;
  readonly loaded: boolean;
  /** Why the rows are not up to date. */
  readonly error?: string | undefined;
}

export const NOTHING: TableState = { columns: [], rows: new Map(), loaded: false };

interface Table {
  readonly columnDefinitions?: readonly Column[];
  readonly rows?: readonly Row[] | null;
  readonly metadata?: { readonly resourceVersion?: string };
}

interface WatchEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  readonly object: Table & Status;
}

const FIRST_RETRY = 1_000;
const LAST_RETRY = 30_000;
/** A kind without watches is listed again. */
const LIST_AGAIN = 15_000;

/**
 * Lists a kind as the server's table, and then watches it. After a failure it keeps the rows, tells the error and tries again with growing
 * delays. Returns the function that ends it.
 */
export function followTable(
  client: RawClient,
  path: string,
  query: Readonly<Record<string, string>>,
  watches: boolean,
  tell: (state: TableState) => void,
): () => void {
  let state = NOTHING;
  let version = '';
  let delay = FIRST_RETRY;
  let ended = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let stream: HttpStream | undefined;
  const show = (next: Partial<TableState>): void => {
    state = { ...state, ...next };
    if (!ended) tell(state);
  };
  const later = (run: () => void, after: number): void => {
    if (!ended) timer = setTimeout(run, after);
  };
  const broken = (error: unknown): void => {
    if (ended) return;
    show({ error: describeFailure(asError(error)).text });
    later(() => void list(), delay);
    delay = Math.min(LAST_RETRY, delay * 2);
  };
  const at = (more: Readonly<Record<string, string>>): string => {
    const text = new URLSearchParams({ ...query, ...more }).toString();
    return text === '' ? path : `${path}?${text}`;
  };

  const list = async (): Promise<void> => {
    try {
      const { status, body } = await client.raw({ method: 'GET', path: at({}), headers: { accept: TABLE_TYPE } });
      if (ended) return;
      if (status >= 400) return broken(refusal(status, body));
      const table = parseJson(body) as Table;
      const rows = new Map(rowsOf(table).map((row) => [idOf(row), row]));
      version = table.metadata?.resourceVersion ?? '';
      delay = FIRST_RETRY;
      show({ columns: table.columnDefinitions ?? [], rows, loaded: true, error: undefined });
      if (watches) watch();
      else later(() => void list(), LIST_AGAIN);
    } catch (error) {
      broken(error);
    }
  };

  const watch = (): void => {
    let rest = '';
    let refused: number | undefined;
    const request = {
      method: 'GET',
      path: at({ watch: '1', allowWatchBookmarks: 'true', resourceVersion: version }),
      headers: { accept: TABLE_TYPE },
    };
    stream = client.rawStream(request, {
      head(response) {
        if (response.status >= 400) refused = response.status;
        rest = response.body;
      },
      data(text) {
        if (ended) return;
        const lines = (rest + text).split('\n');
        rest = lines.pop() ?? '';
        if (refused === undefined)
          see(lines.filter((line) => line !== '').map((line) => parseJson(line) as WatchEvent));
      },
      end() {
        if (ended) return;
        if (refused !== undefined) return broken(refusal(refused, rest));
        // A server ends each watch after some time.
        if (version !== '') watch();
      },
      fail: broken,
    });
  };

  const see = (events: readonly WatchEvent[]): void => {
    const rows = new Map(state.rows);
    for (const { type, object } of events) {
      if (type === 'ERROR') {
        // The server has forgotten the version, so the list starts anew.
        version = '';
        stream?.cancel();
        return void list();
      }
      for (const row of rowsOf(object)) {
        version = row.object.metadata.resourceVersion ?? version;
        if (type === 'DELETED') rows.delete(idOf(row));
        else if (type !== 'BOOKMARK') rows.set(idOf(row), row);
      }
    }
    show({ rows });
  };

  void list();
  return () => {
    ended = true;
    clearTimeout(timer);
    stream?.cancel();
  };
}

function rowsOf({ rows }: Table): readonly Row[] {
  for (const { object } of rows ?? []) fitMetadata(object);
  return rows ?? [];
}

export function idOf({ object: { metadata } }: Row): string {
  return metadata.uid ?? `${metadata.namespace ?? ''}/${metadata.name ?? ''}`;
}

/** The server's answer as the error that kubectl would print. */
export function refusal(status: number, body: string): Error {
  try {
    const answer = parseJson(body) as Status;
    if (answer.kind === 'Status') return new StatusError(answer);
  } catch {
    // A proxy in between answers with any text.
  }
  return new StatusError({ code: status, message: body.trim().slice(0, 500) || `HTTP ${status}` });
}
