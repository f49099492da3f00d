/**
 * The lines of a file with KEY=value pairs, without a UTF-8 byte order mark. LF and CRLF end a line. CR alone ends a line only in a file
 * without LF, because elsewhere kubectl keeps it in the value.
 */
export function envLines(text: string): string[] {
  return text.replace(/^\ufeff/, '').split(text.includes('\n') ? /\r?\n|\r$/ : '\r');
}

/** kubectl refuses other encodings in these files, UTF-16 too. A byte that is no UTF-8 is a lone surrogate here. */
export function isUtf8(line: string): boolean {
  return !/\p{Surrogate}/u.test(line);
}
