# shellcheck shell=bash disable=SC2034
# Sourced by the benchmarks' scripts. Builds whatever is older than its sources, and sets root, distribution, classes and main.
unset CDPATH
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
version=$(LOGRAFT_REQUIRE_CURRENT=1 "$root/lograft" --version)
distribution=$root/deploy/target/lograft-${version##* }
built=$root/bench/target/classes
if [ ! -d "$root/bench/target/jmh" ] || [ -n "$(find "$root"/{bench,testkit}/{pom.xml,src/main} -newer "$built" -print | head -n 1)" ]; then
  mvn=$("$root/deploy/src/build/find-maven")
  (cd "$root" && "$mvn" -q -B -DskipTests -pl bench -am package && touch "$built") >&2
fi
classes=$built:$root/testkit/target/classes
main=io.lograft.bench.runner.BenchMain
