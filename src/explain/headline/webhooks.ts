import { webhookOutage } from '../../observe/diagnosis/service.ts';
import { configurationKeyOf, failureText } from '../../observe/notices/webhook-fails.ts';
import type { Admission } from '../../observe/model/history.ts';
import { outageText } from '../answers/service.ts';
import { object, Rank, type Headline, type HeadlineRule } from './headline.ts';

/** Webhooks whose last call failed, until their configuration changes or their Service is back. */
export const webhooks: HeadlineRule = ({ world, history, now, fresh }) => {
  const last = new Map<string, Admission>(history.admissions.items.map((one) => [one.name, one]));
  return [...last.values()].flatMap((admission): Headline[] => {
    const { at, verdict, standIn, text, request } = admission;
    const key = configurationKeyOf(admission);
    if (verdict !== 'failed' || (world.objects.get(key)?.at ?? Infinity) > at) return [];
    const outage = webhookOutage({ world, history }, admission);
    const isUntrusted = text.includes('x509:');
    const isFresh = now - at < fresh;
    if (outage === undefined && !isUntrusted && !isFresh && standIn !== true) return [];
    let more: string | undefined;
    if (standIn) more = 'Kubarium does not run the real webhook server.';
    else if (outage) more = `Its Service ${outageText(outage)}.`;
    else if (isUntrusted) more = 'The API server does not trust its certificate.';
    // A controller keeps trying, but a person's command is over.
    const rank = isFresh || request.user.startsWith('system:') ? Rank.machine : Rank.lasting;
    return [{ topic: 'webhook-fails', rank, bad: true, says: failureText(admission), more, subject: object(key) }];
  });
};
