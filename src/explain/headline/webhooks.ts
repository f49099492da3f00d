import { configurationKeyOf, failureText } from '../../observe/notices/webhook-fails.ts';
import type { Admission } from '../../observe/model/history.ts';
import { PREFIX } from '../../observe/store/stored.ts';
import { readyEndpoints } from '../answers/service.ts';
import { object, Rank, type Headline, type HeadlineRule } from './headline.ts';

/** Webhooks whose last call failed, until their configuration changes or their Service is back. */
export const webhooks: HeadlineRule = ({ world, history, now, fresh }) => {
  const last = new Map<string, Admission>(history.admissions.items.map((one) => [one.name, one]));
  return [...last.values()].flatMap((admission): Headline[] => {
    const { at, verdict, service, standIn, text, request } = admission;
    const key = configurationKeyOf(admission);
    if (verdict !== 'failed' || (world.objects.get(key)?.at ?? Infinity) > at) return [];
    const isEmpty = service !== undefined && readyEndpoints(world, PREFIX.services + service) === 0;
    const isUntrusted = text.includes('x509:');
    const isFresh = now - at < fresh;
    if (!isEmpty && !isUntrusted && !isFresh && standIn !== true) return [];
    let more: string | undefined;
    if (standIn) more = 'Kubarium does not run the real webhook server.';
    else if (isEmpty) more = 'Its Service has no Ready Pods.';
    else if (isUntrusted) more = 'The API server does not trust its certificate.';
    // A controller keeps trying, but a person's command is over.
    const rank = isFresh || request.user.startsWith('system:') ? Rank.machine : Rank.lasting;
    return [{ topic: 'webhook-fails', rank, bad: true, says: failureText(admission), more, subject: object(key) }];
  });
};
