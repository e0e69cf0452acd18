# shellcheck shell=bash
# Runs Maven on a JDK 25, and reads the reports of its tests; sourced by .ci/run and .ci/full.

. tools/local-mall/jdk.sh
JAVA_HOME=$(find_jdk_25)
export JAVA_HOME
export MAVEN_OPTS="${MAVEN_OPTS:-} --sun-misc-unsafe-memory-access=allow"

maven() {
  local result=0
  mvn --batch-mode --no-transfer-progress "$@" || result=$?
  # Some builds of Maven end their output in the middle of a line.
  echo
  return "$result"
}

# Prints one line for each test in the reports under a directory: passed, flaky, failed or skipped, and its name.
outcomes() {
  find "$1" -path '*-reports/TEST-*.xml' -exec cat {} + | awk '
    function attribute(name) {
      return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
    }
    function note(it) { outcome[n] = it; reason[n] = ": " substr(attribute("message"), 1, 300) }
    /^  <testcase / { outcome[++n] = "passed"; test[n] = attribute("classname") "#" attribute("name") }
    /^    <flaky(Failure|Error)/ { note("flaky") }
    /^    <(failure|error)/ { note("failed") }
    /^    <skipped/ { note("skipped") }
    # Surefire reports no test at all for a class whose @BeforeAll has given up.
    /^<testsuite / { suite = attribute("name"); before = n }
    /^<\/testsuite>/ && n == before { outcome[++n] = "skipped"; test[n] = suite ": is a program missing, or a port taken?" }
    END { for (i = 1; i <= n; i++) print outcome[i], test[i] reason[i] }'
}

# Reads outcomes, and lists the tests that did not pass at once.
list_problems() {
  awk 'NF && $1 != "passed" && ++listed <= 50 { gsub(/&#10;/, " "); gsub(/&quot;/, "\""); print }'
}

# Reads outcomes, and prints their numbers. Fails unless there are tests and all of them have run and passed.
count_outcomes() {
  awk '{ n[$1]++ }
    END {
      printf "%d tests passed, %d failed, %d skipped", n["passed"] + n["flaky"], n["failed"], n["skipped"]
      if (n["flaky"]) printf " (%d passed only the second time)", n["flaky"]
      exit !n["passed"] || n["failed"] || n["skipped"]
    }'
}

# closing_line NAME EXIT_CODE SECONDS FIGURES
closing_line() {
  local verdict=PASSED
  [ "$2" = 0 ] || verdict=FAILED
  printf '== %s %s in %d:%02d min%s\n' "$1" "$verdict" $(($3 / 60)) $(($3 % 60)) "${4:+: $4}"
}
