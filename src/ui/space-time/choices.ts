import { resultOf } from '../../api/visitors.ts';
import type { History } from '../../observe/model/history.ts';
import type { DiagramOf } from '../../observe/model/target.ts';
import { shorten } from '../../observe/selectors/log-rows.ts';
import { asVisit } from '../../observe/model/visits.ts';
import { instant } from '../../observe/selectors/time-text.ts';

export interface Choice {
  readonly of: DiagramOf;
  readonly text: string;
}

const MAX_OF_KIND = 8;

/** The user's writes, the elections and the visits. Of each kind, the newest comes first. */
export function choicesOf({ proposals, elections, answers, pageLoads }: History): Choice[] {
  const newest = <T>(items: readonly T[]): T[] => items.slice(-MAX_OF_KIND).reverse();
  return [
    ...newest(
      proposals.items.filter(({ text = '' }) => /^\S+ \/(?!registry\/(events|ipaddresses|ranges)\/)/.test(text)),
    ).map(({ at, index, cause, text = '' }): Choice => ({
      of: { kind: 'write', index, cause },
      text: `${instant(at)} write to ${shorten(text.replace(/^\S+ /, ''))}`,
    })),
    ...newest(elections.items).map(({ at, term, host }): Choice => ({
      of: { kind: 'election', term },
      text: `${instant(at)} election of ${host}, term ${term}`,
    })),
    ...[...newest(answers.items), ...newest(pageLoads.items).map(asVisit)].map((visit): Choice => ({
      of: { kind: 'visit', cause: visit.cause ?? '' },
      text: `${instant(visit.at)} ${{ served: 'request', slow: 'slow request', rejected: 'rejected request', failed: 'failed request' }[resultOf(visit)]} to ${visit.url}${visit.load ? ' from your browser' : ''}`,
    })),
  ];
}
