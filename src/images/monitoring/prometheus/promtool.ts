// Checks configurations and asks a server. Models cmd/promtool.
import { readJson } from '../../../lib/json.ts';
import { parseUrl } from '../../../lib/url.ts';
import type { Command } from '../../../unix/task.ts';
import { askUrl } from '../../common/client.ts';
import { ConfigurationError, readConfiguration } from './configuration.ts';
import { seriesText, type Labels } from './labels.ts';

const USAGE = 'usage: promtool check config FILE | promtool query instant SERVER EXPRESSION\n';

interface Result {
  readonly error?: string;
  readonly errorType?: string;
  readonly data?: {
    readonly resultType: string;
    readonly result: readonly { readonly metric: Labels; readonly value: readonly [number, string] }[];
  };
}

export const promtool: Command = async (task) => {
  const [verb, what, first = '', query = ''] = task.argv.slice(1);
  if (verb === 'check' && what === 'config') {
    await task.print(`Checking ${first}\n`);
    try {
      const { groups } = readConfiguration(task, task.path(first));
      const rules = groups.reduce((sum, group) => sum + group.rules.length, 0);
      await task.print(` SUCCESS: ${first} is valid prometheus config file syntax\n\n`);
      if (rules > 0) await task.print(`Checking rules\n  SUCCESS: ${rules} rules found\n\n`);
      return 0;
    } catch (error) {
      if (!(error instanceof ConfigurationError)) throw error;
      await task.printError(`  FAILED: ${error.message}\n`);
      return 1;
    }
  }
  const url = parseUrl(first);
  if (verb !== 'query' || what !== 'instant' || url === undefined) {
    await task.printError(USAGE);
    return 1;
  }
  const path = `/api/v1/query?query=${encodeURIComponent(query)}`;
  const answer = await askUrl(task, url, { method: 'GET', path });
  if ('failure' in answer) {
    await task.printError(`query error: Post "${first}/api/v1/query": ${answer.text}\n`);
    return 1;
  }
  const { error = answer.body.trim(), errorType = 'bad_response', data } = (readJson(answer.body) ?? {}) as Result;
  if (data === undefined) {
    await task.printError(`query error: ${errorType}: ${error}\n`);
    return 1;
  }
  for (const { metric, value } of data.resultType === 'vector' ? data.result : [])
    await task.print(`${seriesText(metric)} => ${value[1]} @[${value[0]}]\n`);
  return 0;
};
