name: Prepare
description: Gives a Debian 12 container with a clone what ./dev cannot install by itself.
runs:
  using: composite
  steps:
    # The clone belongs to another user than root. Git would refuse it, and the linter would then find no new files.
    - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      shell: bash
    # ./dev fetches GCC, CMake, Node.js and Emscripten with it.
    - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3
      with:
        init-shell: none
