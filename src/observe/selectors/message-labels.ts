// Questions about a message, answered from the typed fields of its label.
import type { MessageLabel } from '../../sim/env.ts';

interface Labelled {
  readonly label?: MessageLabel | undefined;
}

/** `GET /api`, `404`, `NXDOMAIN web.`, `MsgApp 7..9`, or '' without a label. */
export function labelText(label: MessageLabel = {}): string {
  const { closes, method, rcode, status, target, index, firstIndex = index, commit, term, rejected, summary } = label;
  return [
    closes,
    method,
    rcode,
    status,
    target,
    firstIndex === index ? index : `${firstIndex}..${index}`,
    commit === undefined ? undefined : `commit ${commit}`,
    term === undefined ? undefined : `term ${term}`,
    rejected === true ? 'rejected' : undefined,
    summary,
  ]
    .filter((part) => part !== undefined)
    .join(' ');
}

export const hasMethod = ({ label }: Labelled, ...methods: readonly string[]): boolean =>
  methods.includes(label?.method ?? '');

/** An HTTP request that changes something. Every gRPC call is a POST, so this tells nothing about those. */
export const isWriteRequest = (message: Labelled): boolean =>
  message.label?.shape === 'request' && hasMethod(message, 'POST', 'PUT', 'PATCH', 'DELETE');

export const isVote = (message: Labelled): boolean =>
  hasMethod(message, 'MsgPreVote', 'MsgPreVoteResp', 'MsgVote', 'MsgVoteResp');

/** The path of an HTTP request without its query. */
export const pathOf = ({ label }: Labelled): string => label?.target?.split('?')[0] ?? '';

/** The last segment of the path: a resource, an object's name or a gRPC method. */
export const lastSegmentOf = (message: Labelled): string => pathOf(message).split('/').at(-1) ?? '';
