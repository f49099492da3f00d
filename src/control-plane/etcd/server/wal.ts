// Lines of a write-ahead log: the kind, the checksum up to here, and the record. Models server/storage/wal (encoder, decoder)
import { copyOf } from '../../../lib/copy-text.ts';
import { crc32c } from '../../../lib/crc32c.ts';

/** The data on disk differs from the written data. */
export class WalError extends Error {
  override readonly name = 'WalError';
}

export interface WalRecord {
  /** One letter. */
  readonly kind: string;
  readonly text: string;
}

export interface DecodedWal {
  readonly records: readonly WalRecord[];
  /** Checksum from which the next record continues. */
  readonly sum: number;
  /** End of the last complete record. The rest was cut off during a write. */
  readonly valid: number;
}

const SUM_DIGITS = 8;

export function encodeRecord(
  { kind, text }: WalRecord,
  before: number,
): { readonly line: string; readonly sum: number } {
  // The logs of all members in a thread share the request's text.
  const sum = crc32c(copyOf(text), before);
  return { line: `${kind}${sum.toString(16).padStart(SUM_DIGITS, '0')}${text}\n`, sum };
}

/** Throws WalError if a complete record does not match its checksum. */
export function decodeWal(path: string, text: string): DecodedWal {
  const records: WalRecord[] = [];
  let sum = 0;
  let valid = 0;
  for (;;) {
    const end = text.indexOf('\n', valid);
    if (end < 0) return { records, sum, valid };
    const record = { kind: text.charAt(valid), text: text.slice(valid + 1 + SUM_DIGITS, end) };
    const expected = encodeRecord(record, sum);
    if (expected.line !== text.slice(valid, end + 1)) {
      const file = path.slice(path.lastIndexOf('/') + 1);
      throw new WalError(`walpb: crc mismatch: in file '${file}' at position: ${valid}`);
    }
    records.push(record);
    sum = expected.sum;
    valid = end + 1;
  }
}
