import { hasFeature } from '../../../api/features.ts';
import { humanDuration } from '../../../lib/duration.ts';
import { parseTime } from '../../../lib/time.ts';
import { at, bool, list, nameOf, namespaceOf, num, record, str } from '../object.ts';
import type { Obj } from '../server.ts';
import { writeEvents } from './events.ts';
import { controllerOf } from './pod.ts';
import { writePodTemplate } from './pod-parts.ts';
import { selectorText } from './workloads.ts';
import type { Describer } from './writer.ts';
import { DescribeWriter, LEVEL_0, timeText, writeAnnotations, writeHead, writeLabels } from './writer.ts';

export const job: Describer = {
  group: 'batch',
  kind: 'Job',
  async describe(context, object, events) {
    const writer = new DescribeWriter();
    const [spec, status] = [record(object, 'spec'), record(object, 'status')];
    const optional = (title: string, part: Obj, field: string, unit = ''): void => {
      if (at(part, field) !== undefined) writer.line(LEVEL_0, title, `${str(part, field)}${unit}`);
    };
    writer.line(LEVEL_0, 'Name:', nameOf(object));
    writer.line(LEVEL_0, 'Namespace:', namespaceOf(object));
    writer.line(LEVEL_0, 'Selector:', selectorText(spec));
    writeLabels(writer, object);
    writeAnnotations(writer, object);
    const owner = controllerOf(object);
    if (owner !== '') writer.line(LEVEL_0, 'Controlled By:', owner);
    optional('Parallelism:', spec, 'parallelism');
    writer.line(LEVEL_0, 'Completions:', countText(spec, 'completions'));
    optional('Completion Mode:', spec, 'completionMode');
    optional('Suspend:', spec, 'suspend');
    optional('Backoff Limit:', spec, 'backoffLimit');
    optional('TTL Seconds After Finished:', spec, 'ttlSecondsAfterFinished');
    const [start, end] = [str(status, 'startTime'), str(status, 'completionTime')];
    if (start !== '') writer.line(LEVEL_0, 'Start Time:', timeText(start));
    if (end !== '') writer.line(LEVEL_0, 'Completed At:', timeText(end));
    if (start !== '' && end !== '')
      writer.line(LEVEL_0, 'Duration:', humanDuration((parseTime(end) ?? 0) - (parseTime(start) ?? 0)));
    optional('Active Deadline Seconds:', spec, 'activeDeadlineSeconds', 's');
    const count = (field: string): number => num(status, field) ?? 0;
    const ready = num(status, 'ready') === undefined ? '' : ` (${count('ready')} Ready)`;
    writer.line(
      LEVEL_0,
      'Pods Statuses:',
      `${count('active')} Active${ready} / ${count('succeeded')} Succeeded / ${count('failed')} Failed`,
    );
    if (str(spec, 'completionMode') === 'Indexed')
      writer.line(LEVEL_0, 'Completed Indexes:', shortIndexes(str(status, 'completedIndexes')));
    writePodTemplate(writer, record(spec, 'template'));
    writeEvents(context, writer, await events(object));
    return writer.finish();
  },
};

export const cronJob: Describer = {
  group: 'batch',
  kind: 'CronJob',
  async describe(context, object, events) {
    const writer = new DescribeWriter();
    const [spec, status] = [record(object, 'spec'), record(object, 'status')];
    writeHead(writer, object);
    writer.line(LEVEL_0, 'Schedule:', str(spec, 'schedule'));
    writer.line(LEVEL_0, 'Concurrency Policy:', str(spec, 'concurrencyPolicy'));
    writer.line(LEVEL_0, 'Suspend:', bool(spec, 'suspend') ? 'True' : 'False');
    if (hasFeature(context.io.release, 'KubectlDescribeFields'))
      writer.line(LEVEL_0, 'Time Zone:', str(spec, 'timeZone') || '<unset>');
    writer.line(LEVEL_0, 'Successful Job History Limit:', countText(spec, 'successfulJobsHistoryLimit'));
    writer.line(LEVEL_0, 'Failed Job History Limit:', countText(spec, 'failedJobsHistoryLimit'));
    writer.line(LEVEL_0, 'Starting Deadline Seconds:', countText(spec, 'startingDeadlineSeconds', 's'));
    const template = record(spec, 'jobTemplate', 'spec');
    writer.line(LEVEL_0, 'Selector:', selectorText(template));
    writer.line(LEVEL_0, 'Parallelism:', countText(template, 'parallelism'));
    writer.line(LEVEL_0, 'Completions:', countText(template, 'completions'));
    if (at(template, 'activeDeadlineSeconds') !== undefined)
      writer.line(LEVEL_0, 'Active Deadline Seconds:', countText(template, 'activeDeadlineSeconds', 's'));
    writePodTemplate(writer, record(template, 'template'));
    writer.line(LEVEL_0, 'Last Schedule Time:', timeText(str(status, 'lastScheduleTime')));
    const active = list(status, 'active').map((each) => str(each, 'name'));
    writer.line(LEVEL_0, 'Active Jobs:', active.length === 0 ? '<none>' : active.join(', '));
    writeEvents(context, writer, await events(object));
    return writer.finish();
  },
};

function countText(spec: Obj, field: string, unit = ''): string {
  const text = str(spec, field);
  return text === '' ? '<unset>' : `${text}${unit}`;
}

/** The first fifty characters of a list, up to the next comma. */
function shortIndexes(indexes: string): string {
  const end = indexes.indexOf(',', 50);
  if (indexes === '') return '<none>';
  return end < 0 ? indexes : `${indexes.slice(0, end + 1)}...`;
}
