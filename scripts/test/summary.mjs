// A Vitest reporter. It saves the files' durations, the failed files, and each skipped test with its reason. It fails the run if files of the
// tier are missing from it, or if a test was skipped without permission.
import { isAllowedSkip, SKIP_REASONS } from '../../src/lib/skips.testing.ts';
import { saveDurations } from './durations.ts';
import { saveResults } from './results.mjs';
import { filesInShard, selectedTiers, titlePattern, unitTestFiles } from './tiers.ts';

const sourceOf = (module) => module.relativeModuleId.replace(/^\.cache\/tests\/(.*)\.js$/, 'src/$1.ts');
const secondsOf = (module) => (module.diagnostic().collectDuration + module.diagnostic().duration) / 1_000;
/** Tests that need the real clients use `skipIf`, which takes no reason. */
const reasonOf = (test) => test.result().note ?? SKIP_REASONS.clients;

export default class Summary {
  onInit(vitest) {
    this.shard = vitest.config.shard;
  }

  onTestRunEnd(modules) {
    const pattern = titlePattern('unit', selectedTiers());
    const testsOf = (module, state) =>
      [...module.children.allTests(state)].filter(({ fullName }) => pattern.test(fullName));
    // A file whose tests have all moved to another tier must lose its earlier figure.
    saveDurations(modules.map((module) => [module.moduleId, testsOf(module).length > 0 ? secondsOf(module) : 0]));

    const remarks = modules.filter((module) => !module.ok()).map((module) => `Failed: ${sourceOf(module)}`);
    const fail = (remark) => {
      remarks.push(remark);
      process.exitCode = 1;
    };
    const expected = filesInShard(unitTestFiles(selectedTiers()).length, this.shard);
    if (!process.env.TEST_FILES && modules.length < expected)
      fail(`Only ${modules.length} of ${expected} test files ran.`);
    const skipped = modules.flatMap((module) => testsOf(module, 'skipped'));
    if (skipped.length > 0)
      remarks.push(`Skipped ${skipped.length} tests (see "Skipped tests" in docs/design/tools.md):`);
    for (const test of skipped) remarks.push(`  ${sourceOf(test.module)}: ${test.fullName}: ${reasonOf(test)}`);
    const forbidden = skipped.filter((test) => !isAllowedSkip(reasonOf(test)));
    if (forbidden.length > 0) fail(`ALLOWED_SKIPS does not allow ${forbidden.length} of them.`);
    saveResults('vitest', { seconds: modules.map((module) => [sourceOf(module), secondsOf(module)]), remarks });
  }
}
