#!/usr/bin/env bash
# Fails if the .proto files break a commit in .ci/releases. The public API must stay compatible also for those who
# compile against it (buf's category FILE); what nodes tell each other and keep on disk must stay readable (WIRE).
# Where there is nothing to compare with, says why and succeeds. Needs git, and buf from `npm ci`.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

buf=$PWD/node_modules/.bin/buf
protos=src/main/protobuf
# Releases up to 0.2.0 lack these options. Go had no default, and the others have their default values.
added_options='"FILE_SAME_GO_PACKAGE","FILE_SAME_CSHARP_NAMESPACE","FILE_SAME_PHP_NAMESPACE","FILE_SAME_RUBY_PACKAGE"'
# Usage: rules CATEGORY IGNORED_PACKAGE...
rules() {
  local ignored=""
  for package in "${@:2}"; do
    ignored="$ignored${ignored:+,}\"$protos/lograft/$package\""
  done
  printf '{"version":"v2","modules":[{"path":"%s"}],"breaking":{"use":["%s"],"except":[%s],"ignore":[%s]}}' \
    "$protos" "$1" "$added_options" "$ignored"
}

[ -x "$buf" ] || { echo "proto: no $buf; run: npm ci --prefix proto" >&2; exit 1; }

skip() {
  echo "proto: SKIPPED the look for breaking changes: $1"
  exit 0
}

command -v git >/dev/null || skip "there is no git on the PATH"
git rev-parse --git-dir >/dev/null 2>&1 || skip "this is no git repository, so it has no releases"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
for release in $(<../.ci/releases); do
  git rev-parse --quiet --verify "$release^{commit}" >/dev/null || skip "the clone lacks the release $release; run: git fetch --unshallow"
  mkdir "$work/$release"
  git archive "$release" -- "$protos" | tar -x -C "$work/$release"

  echo "proto: checking for changes that break the release $release"
  for rule in "FILE internal metadata group" "WIRE v1"; do
    # shellcheck disable=SC2086 # the words of a rule are arguments
    config=$(rules $rule)
    "$buf" breaking --config "$config" --against "$work/$release" --against-config "$config"
  done
done
