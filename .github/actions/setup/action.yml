name: Set up the tests
description: Installs Node, and tells the tests what GitHub's Ubuntu image has.

inputs:
  node-version:
    description: The slow tests need a fifth less CPU on Node 24 than on Node 20.
    default: '24'

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v5
      with:
        node-version: ${{ inputs.node-version }}
        cache: npm
    # Ubuntu's AppArmor rules allow this Chrome's sandbox, but may block WebKitGTK's. The third-party test data isn't in the repository.
    - shell: bash
      run: |
        echo 'CHROMIUM=/usr/bin/google-chrome' >> "$GITHUB_ENV"
        echo 'ALLOWED_SKIPS=webkit data' >> "$GITHUB_ENV"
