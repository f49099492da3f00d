// The frame holds a stranger's page, so its messages are checked like any other input.
import { parseSubmission, type BrowserInput } from '../../../api/browser.ts';

export type PageInput = Extract<BrowserInput, { do: 'follow' | 'submit' }>;

type FrameMessage =
  | PageInput
  | { readonly do: 'key'; readonly key: string; readonly shiftKey: boolean }
  | { readonly do: 'refuse'; readonly problem: string };

const MAX_INPUT_LENGTH = 65_536;
const KEYS: readonly unknown[] = ['Escape', 'F6', 'k'];

/** Returns undefined for anything that the frame's script doesn't send. */
export function readFrameMessage(data: unknown): FrameMessage | undefined {
  const { do: kind, href, key, shiftKey } = Object(data) as Record<string, unknown>;
  if (kind === 'key' && KEYS.includes(key)) return { do: kind, key: String(key), shiftKey: shiftKey === true };
  if (kind === 'follow' && typeof href === 'string') return limited({ do: kind, href }, 'link');
  const submission = kind === 'submit' ? parseSubmission(Object(data)) : undefined;
  return submission && limited(submission, 'form');
}

function limited(input: PageInput, what: string): FrameMessage {
  if (JSON.stringify(input).length <= MAX_INPUT_LENGTH) return input;
  return { do: 'refuse', problem: `Nothing was sent, because this ${what} exceeds Kubarium's limit of 64 KiB.` };
}
