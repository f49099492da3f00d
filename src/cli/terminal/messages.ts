import { parseBrowserInput, type BrowserInput } from '../../api/browser.ts';
import { isFieldEdit, type FieldEdit } from '../../api/field-edit.ts';
import { isObject } from '../../lib/json.ts';
import type { EditedFile, VimWrite } from '../../unix/editor.ts';
import type { Prompt } from '../../unix/terminal/messages.ts';
import type { DownloadRequest } from '../tools/download.ts';

export type { VimMessage, VimWrite } from '../../unix/editor.ts';
export type { ShellPlace } from '../../unix/terminal/messages.ts';

/** The page sends each of these as one input of the run, as JSON. */
export type TerminalInput =
  | { readonly session: number; readonly kind: 'open' | 'interrupt' | 'eof' }
  /** A finished line, without its newline: a command, or a line for the program that runs. */
  | { readonly session: number; readonly kind: 'line' | 'stdin'; readonly text: string }
  /** The editor saved a file; `path` is relative to the home directory or absolute. An `imported` one wasn't typed in this run, so its Secrets may be real. */
  | {
      readonly session: number;
      readonly kind: 'file';
      readonly path: string;
      readonly text: string;
      readonly imported?: true;
    }
  /** The laptop's browser runs in the terminals' process, because it shares their files. It has no use for the session. */
  | { readonly session: number; readonly kind: 'browser'; readonly input: BrowserInput }
  /** From now on, kubectl and Helm send these objects with other values. It has no use for the session either. */
  | { readonly session: number; readonly kind: 'edits'; readonly edits: readonly FieldEdit[] }
  /** The answer to a request of a program. */
  | { readonly session: number; readonly kind: 'answer'; readonly text?: string; readonly write?: VimWrite };

/** A program's request to the page. The terminal has no editor and cannot cause faults. */
export type TerminalRequest =
  /** Opens a text in the editor. EditorAnswer describes the answer. */
  | ({ readonly kind: 'edit' } & EditedFile)
  /** Injects or heals a fault. The answer is the error message, if there is one. */
  | { readonly kind: 'fault'; readonly text: string }
  | DownloadRequest;

/** The terminal prints these on its standard output, one line of JSON each. */
export type TerminalOutput =
  /** `echo`: a typed line, as a terminal shows it. */
  | { readonly session: number; readonly kind: 'output' | 'echo'; readonly text: string }
  | ({ readonly session: number } & Prompt)
  /** The shell has ended, and the session with it. */
  | { readonly session: number; readonly kind: 'exit' }
  | { readonly session: number; readonly kind: 'editor-closed' }
  | ({ readonly session: number } & TerminalRequest);

/** The terminal of a lesson's set-up. The page shows neither it nor one with a higher number. */
export const SETUP_SESSION = 99;

/** The output after Ctrl-C. The terminal then waits for no answer. */
export const INTERRUPTED = '^C\n';

/** Undefined: not a message. */
export function parseInput(json: string): TerminalInput | undefined {
  let value: unknown;
  try {
    value = JSON.parse(json);
  } catch {
    return undefined;
  }
  if (!isObject(value) || typeof value['session'] !== 'number') return undefined;
  const { session, kind, text, path, write } = value;
  switch (kind) {
    case 'open':
    case 'interrupt':
    case 'eof':
      return { session, kind };
    case 'line':
    case 'stdin':
      return typeof text === 'string' ? { session, kind, text } : undefined;
    case 'file':
      return typeof text === 'string' && typeof path === 'string'
        ? { session, kind, path, text, ...(value['imported'] === true && { imported: true }) }
        : undefined;
    case 'browser': {
      const input = parseBrowserInput(value['input']);
      return input && { session, kind, input };
    }
    case 'edits': {
      const { edits } = value;
      return Array.isArray(edits) && edits.every(isFieldEdit) ? { session, kind, edits } : undefined;
    }
    case 'answer':
      if (typeof text !== 'string') return { session, kind };
      if (!isObject(write) || typeof write['name'] !== 'string') return { session, kind, text };
      return {
        session,
        kind,
        text,
        write: { name: write['name'], force: write['force'] === true, quit: write['quit'] === true },
      };
    default:
      return undefined;
  }
}
