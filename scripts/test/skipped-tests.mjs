// A Vitest reporter. It names each skipped test, and says how to run it.

export default class SkippedTests {
  onTestRunEnd(modules) {
    const skipped = modules.flatMap((module) => [...module.children.allTests('skipped')]);
    if (skipped.length === 0) return;
    console.log(`Skipped ${skipped.length} tests:`);
    for (const { module, fullName } of skipped)
      console.log(`  ${module.relativeModuleId.replace(/^\.cache\/tests\/(.*)\.js$/, 'src/$1.ts')}: ${fullName}`);
    console.log(
      'They need third-party data (KUBARIUM_TEST_DATA) or real clients (KUBECTL, HELM). See "Tests" in CONTRIBUTING.md.',
    );
  }
}
