# Runs the stages of .ci/run as parallel jobs. If they and the sweep pass on a release tag, it publishes the site and the single file.
# docs/design/tools.md lists the repository settings that this needs.
name: Test and publish

on:
  push:
    branches: [main]
    tags: ['v[0-9]+.[0-9]+.[0-9]+']
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  quick:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          node-version: '20'
      - run: npm test
      - if: failure()
        uses: ./.github/actions/keep-traces

  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        checks:
          - types lint format seeds
          - build unit --shard=1/2
          - build unit --shard=2/2
          - build browser --shard=1/2
          - build browser --shard=2/2
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: npm test -- --ci ${{ matrix.checks }}
      - if: failure()
        uses: ./.github/actions/keep-traces

  sweep:
    if: github.ref_type == 'tag'
    uses: ./.github/workflows/sweep.yml

  # The site and the file come from one build, in a job that can't write to the repository.
  package:
    if: github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: Check that the tag matches the version in package.json
        run: test "$GITHUB_REF_NAME" = "v$(jq -r .version package.json)"
      - name: Check that the version is a release
        run: test "$GITHUB_REF_NAME" = "${GITHUB_REF_NAME%-dev}"
      - run: node scripts/kubarium.mjs export --single-file kubarium.html
      - uses: actions/upload-artifact@v6
        with:
          name: single-file
          path: kubarium.html
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  release:
    needs: [quick, ci, sweep, package]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: single-file
      - run: |
          if gh release view "$GITHUB_REF_NAME" > /dev/null; then
            gh release upload "$GITHUB_REF_NAME" kubarium.html --clobber
          else
            gh release create "$GITHUB_REF_NAME" kubarium.html --verify-tag \
              --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
          fi

  publish:
    needs: release
    runs-on: ubuntu-24.04
    concurrency: pages
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
