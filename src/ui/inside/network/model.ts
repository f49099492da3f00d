import { journeyOf, type JourneyStep } from '../../../explain/request-journey.ts';
import { pathOf, type RequestPath } from '../../../explain/request-path.ts';
import { recentRequests } from '../../../observe/selectors/recent-requests.ts';
import { oldest } from '../../stores/journal.ts';
import { MAX_SUBJECTS, type Records, type Story } from '../parts/story.ts';

export interface NetworkStory extends Story<JourneyStep> {
  readonly path?: RequestPath;
}

export function networkStory(records: Records, chosen: string | undefined): NetworkStory {
  const { listed: subjects, latest } = recentRequests(records, MAX_SUBJECTS);
  const id = chosen ?? latest;
  const path = id === undefined ? undefined : pathOf(records.world, records.history, id);
  if (id === undefined || path === undefined || path.at < oldest(records.journal)) {
    const why =
      id === undefined
        ? {
            title: 'No request to an application is on record.',
            text: 'Meanwhile, here are the rules that would route a Pod’s DNS query.',
          }
        : {
            title: 'This request is not on record.',
            text: 'It comes after this moment, or its history has been dropped.',
          };
    return { subjects, subject: undefined, steps: [{ stage: 'dns', ...why }] };
  }
  return { subjects, subject: { id, label: path.title }, path, steps: journeyOf(records.world, path) };
}
