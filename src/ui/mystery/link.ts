import type { FaultSpan } from '../../observe/model/spans.ts';
import { linkWith } from '../base/single-file.ts';
import type { Run } from '../session/run.ts';
import { offerLink } from '../share/offer.ts';
import { viewJson } from '../share/shared-view.ts';

/** A link to the start of a mystery. It leaves out the investigation, and any heal. */
export function linkToMystery({ work, view }: Run, { at, mystery }: FaultSpan): ReturnType<typeof offerLink> {
  const { linkedMystery, mode, browser = false, charts } = view.getState();
  if (linkedMystery?.at === at) return { link: linkWith(linkedMystery.fragment) };
  const recording = work.recording();
  if (recording === undefined) return { reason: 'The cluster is still starting.' };
  const { story: _story, moment: _moment, ...whole } = recording;
  const next = whole.inputs.find((input) => input.at > at)?.at ?? Infinity;
  const end = [...work.marks, { at: whole.until, hash: whole.hash }].find((mark) => mark.at > at && mark.at <= next);
  return offerLink({
    ...whole,
    title: `Mystery ${mystery?.seed}`,
    inputs: whole.inputs.filter((input) => input.at <= at),
    until: end?.at ?? at + 1,
    hash: end?.hash ?? '',
    view: { ...whole.view, ...viewJson({ mode, browser, charts }) },
  });
}
