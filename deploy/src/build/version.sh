# shellcheck shell=bash
# Read by the scripts that need the version before or without running Lograft. Runs on bash 3.2 and starts no process.

# read_version SOURCE_TREE: sets `version` to the first <version> of its root pom.
read_version() {
  local line
  while read -r line; do
    case $line in
      "<version>"*)
        version=${line#<version>}
        version=${version%</version>*}
        return
        ;;
    esac
  done <"$1/pom.xml"
}
