#!/usr/bin/env bash
# The JVM's serial collector, which small containers get by default: conda-forge's openjdk 21.0.1 and 25.0.1.
#
# Expected: -Xmx is a limit, and a program that keeps 20 MB alive stays near its -Xms, because the old generation is
#           collected before it is enlarged.
# Seen:     so it is with 21. With 25 the old generation is enlarged instead, with garbage, until the heap has reached
#           -Xmx. After an update of the JDK the same program takes ten times the memory.
#
# Needs micromamba. Exits with 1 when the behaviour has changed.
set -euo pipefail
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"

cat >Finding.java <<'JAVA'
public class Finding {
    public static void main(String[] arguments) {
        var alive = new byte[20_000][];
        long largestHeap = 0;
        for (int i = 0; i < 2_000_000; i++) {
            alive[i % alive.length] = new byte[1000];
            largestHeap = Math.max(largestHeap, Runtime.getRuntime().totalMemory());
        }
        System.out.println(largestHeap >> 20);
    }
}
JAVA

largest_heap() {
  micromamba create --yes --quiet --prefix "$directory/$1" --channel conda-forge "openjdk=$1" >/dev/null
  "$1/bin/java" -XX:+UseSerialGC -Xmn16m -Xms64m -Xmx768m Finding.java
}

before=$(largest_heap 21.0.1)
after=$(largest_heap 25.0.1)
echo "largest heap: $before MB with 21, $after MB with 25"
[ "$before" -lt 128 ] && [ "$after" -gt 700 ]
