# shellcheck shell=bash
# Read by the launchers: sets `java` (the command to run) and `java_major` (its version), or says what is missing and ends.
# Runs on bash 3.2 with no GNU tools.

fail() {
  printf 'lograft: %s\n' "$1" >&2
  exit 1
}

# Follows symbolic links to the file itself (readlink -f is not everywhere); the answer is in `resolved`.
resolve() {
  resolved=$1
  local target
  while [ -h "$resolved" ]; do
    target=$(readlink "$resolved")
    case $target in
      /*) resolved=$target ;;
      *) resolved=${resolved%/*}/$target ;;
    esac
  done
}

# Every JDK has its version in its file `release`: reading that is much quicker than to start a JVM.
read_java_version() {
  local line
  java_version=
  resolve "$java"
  if [ -r "${resolved%/bin/*}/release" ]; then
    while IFS= read -r line || [ -n "$line" ]; do
      case $line in
        JAVA_VERSION=*) java_version=${line#JAVA_VERSION=} ;;
      esac
    done <"${resolved%/bin/*}/release"
    java_version=${java_version//\"/}
  fi
  if [ -z "$java_version" ]; then
    java_version=$("$java" -version 2>&1 | sed -n 's/.* version "\([^"]*\)".*/\1/p') || true
  fi
}

# Under the C locale, or one that is not installed, the JVM decodes arguments and file names as ASCII. On macOS it never does.
use_utf8_locale() {
  local two_bytes=$'\303\251'
  [[ "$OSTYPE" != darwin* ]] && [ "${#two_bytes}" = 2 ] || return 0
  case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
    C | POSIX | *[Uu][Tt][Ff]*8*) { export LANG=C.UTF-8 LC_ALL=C.UTF-8; } 2>/dev/null ;;
  esac
}

# export_class_path LIB: the JVM lists lib/* in the file system's order, and ignores a class archive that was made with another
# one, as in an image on another host. A variable keeps the command line short.
export_class_path() {
  local LC_ALL=C IFS=:
  local jars=("$1"/*.jar)
  export CLASSPATH="${jars[*]}"
}

# jars_fingerprint LIB: Java 25 does not always notice that its ahead-of-time cache was made for other jars.
jars_fingerprint() {
  { echo "$1"/*.jar && cat "$1"/lograft-*.jar; } | cksum
}

find_java() {
  use_utf8_locale
  if [ -n "${JAVA_HOME:-}" ]; then
    java=$JAVA_HOME/bin/java
    [ -x "$java" ] || fail "no Java at JAVA_HOME=$JAVA_HOME (no bin/java there). Set JAVA_HOME to a JDK of version 17 or newer, or unset it."
  else
    java=$(command -v java) || fail "no Java found on the PATH. Install a JDK of version 17 or newer, or set JAVA_HOME to one."
  fi
  read_java_version
  java_major=${java_version%%[!0-9]*}
  if [ "${java_major:-0}" -lt 17 ]; then
    fail "needs Java 17 or newer, but $java is ${java_version:-of an unknown version}. Install a newer one, or set JAVA_HOME to it."
  fi
}
