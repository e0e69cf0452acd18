# Finds a JDK 25 or newer on this machine; sourced by the mall's start scripts and .ci/maven.sh.

# Reads the version in the directory's release file.
is_jdk_25() {
  [ -x "$1/bin/javac" ] && [ -r "$1/release" ] || return 1
  local major
  major=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release")
  [ -n "$major" ] && [ "$major" -ge 25 ]
}

javac_home() {
  local javac
  javac=$(command -v javac) || return 0
  dirname "$(dirname "$(readlink -f "$javac")")"
}

# Prints the directory of the JDK, or fails with a message.
find_jdk_25() {
  local candidate
  for candidate in \
    "${JAVA_HOME:-}" \
    "$(javac_home)" \
    /usr/lib/jvm/* \
    /opt/java/* \
    "$HOME"/.sdkman/candidates/java/* \
    "$HOME"/.jdks/* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home; do
    if [ -n "$candidate" ] && is_jdk_25 "$candidate"; then
      echo "$candidate"
      return
    fi
  done
  cat >&2 <<END
WineMall requires JDK 25 or newer, but none was found. To install it:

  Debian 13, Ubuntu   sudo apt install openjdk-25-jdk-headless
  macOS               brew install --cask temurin@25
  any system          download Temurin 25 from https://adoptium.net, and unpack it

If it is still not found, set JAVA_HOME to its directory.
END
  return 1
}
