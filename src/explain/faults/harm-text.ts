import { resultOf, type RequestResult } from '../../api/visitors.ts';
import type { VisitRecord } from '../../observe/model/history.ts';
import { statusesText } from '../../observe/selectors/visit-figures.ts';
import { counted, listed } from '../../observe/selectors/words.ts';

/** `3 requests failed and 2 were slow`, or with a total, `3 of 40 requests failed and 2 were slow`. */
export function harmText(harmed: readonly VisitRecord[], total?: number): string {
  const withResult = (result: RequestResult): VisitRecord[] => harmed.filter((visit) => resultOf(visit) === result);
  const [failed, rejected, slow] = [withResult('failed'), withResult('rejected'), withResult('slow')];
  const parts = [
    { count: failed.length, did: 'failed' },
    { count: rejected.length, did: `got ${statusesText(rejected)}` },
    { count: slow.length, did: slow.length === 1 ? 'was slow' : 'were slow' },
  ].filter(({ count }) => count > 0);
  const requests = (count: number): string =>
    total === undefined ? counted(count, 'request') : `${count} of ${counted(total, 'request')}`;
  return listed(parts.map(({ count, did }, i) => `${i === 0 ? requests(count) : count} ${did}`));
}
