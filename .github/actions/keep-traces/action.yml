name: Keep the traces of failed browser tests
description: Uploads Playwright's traces and screenshots, which `npx playwright show-trace` opens.

runs:
  using: composite
  steps:
    - uses: actions/upload-artifact@v6
      with:
        name: traces-${{ github.job }}-${{ strategy.job-index }}-${{ github.run_attempt }}
        path: test-results
        if-no-files-found: ignore
        retention-days: 14
