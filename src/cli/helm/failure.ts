import { SelectorError } from '../../api/selector.ts';
import { LimitError } from '../../lib/limits.ts';
import { RpcFailure } from '../../sim/net/http.ts';
import { FileError } from '../../unix/file-system.ts';
import { CliError, goTransportError, PlainError, StatusError } from '../kubectl/errors.ts';
import { FlagError } from '../kubectl/flags.ts';
import { HelmError } from './errors.ts';

const EXPECTED = [HelmError, StatusError, CliError, PlainError, FlagError, FileError, LimitError, SelectorError];

/** The text of a failure that Helm reports. Anything else, such as a signal or a bug, is rethrown. */
export function messageOf(error: unknown): string {
  if (error instanceof RpcFailure) return goTransportError(error);
  for (const type of EXPECTED) if (error instanceof type) return error.message;
  throw error;
}

/** For `.catch()`: wraps the error, as Go's `fmt.Errorf("prefix: %w")` does. */
export const failWith =
  (prefix: string) =>
  (error: unknown): never => {
    throw new HelmError(`${prefix}: ${messageOf(error)}`);
  };
