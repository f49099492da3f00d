// Lists a ZIP from its central directory (PKWARE's APPNOTE, section 4.3). A streamed ZIP has its sizes nowhere else, so a reader that
// scans from the start can mistake a nested ZIP for the outer one. fflate's `unzipSync` won't do either: it drops entries that share a
// name, trusts the stated sizes, and gives up on all entries when one is damaged.
import { strFromU8 } from 'fflate';

const LOCAL_HEADER = 0x04034b50;
const DIRECTORY_HEADER = 0x02014b50;
const END_RECORD = 0x06054b50;
const ZIP64_LOCATOR = 0x07064b50;
const ZIP64_FIELD = 1;
/** Stands for a value that is stored in the ZIP64 field. */
const ZIP64_VALUE = 0xffffffff;
const END_RECORD_SIZE = 22;
const MAX_COMMENT_SIZE = 0xffff;

export interface ZipEntry {
  readonly name: string;
  readonly method: number;
  readonly isEncrypted: boolean;
  /** The compressed bytes, or undefined if they aren't where the directory says. */
  readonly data: Uint8Array | undefined;
}

const damaged = (): Error => new Error('its file index is missing or damaged, so the download may be incomplete');

/** Throws when it reaches a damaged part of the directory. */
export function* zipEntries(zip: Uint8Array): Generator<ZipEntry, void, undefined> {
  const directory = findDirectory(zip);
  let header = directory.start;
  while (header < directory.end) {
    if (readInt(zip, header, 4) !== DIRECTORY_HEADER) throw damaged();
    const nameEnd = header + 46 + readInt(zip, header + 28, 2);
    const extraEnd = nameEnd + readInt(zip, header + 30, 2);
    yield {
      name: decodeName(zip.subarray(header + 46, nameEnd)).replaceAll('\\', '/'),
      method: readInt(zip, header + 10, 2),
      isEncrypted: (readInt(zip, header + 8, 2) & 1) !== 0,
      data: entryData(zip, header, zip.subarray(nameEnd, extraEnd)),
    };
    header = extraEnd + readInt(zip, header + 32, 2);
  }
  if (header !== directory.end) throw damaged();
}

/** Little-endian. Bytes outside the array count as zero. */
function readInt(bytes: Uint8Array, offset: number, size: 2 | 4 | 8): number {
  let value = 0;
  for (let i = size - 1; i >= 0; i--) value = value * 256 + (bytes[offset + i] ?? 0);
  return value;
}

function findDirectory(zip: Uint8Array): { readonly start: number; readonly end: number } {
  const last = zip.length - END_RECORD_SIZE;
  for (let record = last; record >= Math.max(0, last - MAX_COMMENT_SIZE); record--) {
    if (readInt(zip, record, 4) !== END_RECORD) continue;
    const isZip64 = readInt(zip, record - 20, 4) === ZIP64_LOCATOR;
    const end = isZip64 ? readInt(zip, record - 12, 8) : record;
    const size = isZip64 ? readInt(zip, end + 40, 8) : readInt(zip, end + 12, 4);
    const start = isZip64 ? readInt(zip, end + 48, 8) : readInt(zip, end + 16, 4);
    // The end record of a nested ZIP fails this test, because its offsets count from its own start.
    if (start + size === end) return { start, end };
  }
  throw damaged();
}

function entryData(zip: Uint8Array, header: number, extra: Uint8Array): Uint8Array | undefined {
  let field = 0;
  while (field < extra.length && readInt(extra, field, 2) !== ZIP64_FIELD) field += 4 + readInt(extra, field + 2, 2);
  const zip64Values = [4, 12, 20].map((offset) => readInt(extra, field + offset, 8));
  // Uncompressed size, compressed size and position. The ZIP64 field holds only those that didn't fit, in this order.
  const [, size = 0, local = 0] = [24, 20, 42]
    .map((offset) => readInt(zip, header + offset, 4))
    .map((value) => (value === ZIP64_VALUE ? zip64Values.shift() : value));
  const start = local + 30 + readInt(zip, local + 26, 2) + readInt(zip, local + 28, 2);
  if (readInt(zip, local, 4) !== LOCAL_HEADER || start + size > zip.length) return undefined;
  return zip.subarray(start, start + size);
}

/** Many programs write UTF-8 without setting the flag for it. A ZIP doesn't name any other encoding, so Latin-1 is a guess. */
function decodeName(bytes: Uint8Array): string {
  const name = strFromU8(bytes);
  return name.includes('\ufffd') ? strFromU8(bytes, true) : name;
}
