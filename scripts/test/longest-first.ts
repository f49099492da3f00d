import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { expectedSeconds } from './durations.ts';

/** Starts the longest files first, so that none of them runs alone at the end, and deals them out to the shards in that order. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const seconds = expectedSeconds();
    return files.toSorted((a, b) => seconds(b.moduleId) - seconds(a.moduleId) || (a.moduleId < b.moduleId ? -1 : 1));
  }

  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index = 1, count = 1 } = this.ctx.config.shard ?? {};
    return (await this.sort(files)).filter((_, position) => position % count === index - 1);
  }
}
