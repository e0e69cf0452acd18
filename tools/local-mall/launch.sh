# shellcheck shell=bash
# Starts the local mall's Java program; sourced by ./mall and by the script of the release archive.

# Sets "words" to the arguments without the option --data, so that they begin with the command.
find_command() {
  words=()
  while [ $# -gt 0 ]; do
    case $1 in
      --data) [ $# = 1 ] || shift ;;
      --data=*) ;;
      *) words+=("$1") ;;
    esac
    shift
  done
}

# launch JDK CLASS_PATH ARGUMENT... replaces this process. The caller has set "words", and the JVM's first "options".
launch() {
  options+=(-XX:+UseSerialGC -Xlog:disable)
  options+=(-XX:+ExitOnOutOfMemoryError -XX:+UnlockDiagnosticVMOptions -XX:AbortVMOnException=MemoryError -XX:-CreateCoredumpOnCrash)
  # Only the commands that generate load run long enough to gain from optimised code.
  case "${words[0]:-}" in
    bench | demo) [[ "${words[1]:-}" != release && "${words[1]:-}" != coupons ]] || options+=(-XX:TieredStopAtLevel=1) ;;
    *) options+=(-XX:TieredStopAtLevel=1) ;;
  esac
  exec "$1/bin/java" "${options[@]}" \
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -cp "$2" com.winemall.local.command.Mall "${@:3}"
}
