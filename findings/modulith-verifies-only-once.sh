#!/usr/bin/env bash
# org.springframework.modulith:spring-modulith-core 2.1.1, with Spring Boot 4.1.3.
#
# Expected: ApplicationModules.of(App.class).verify() throws each time while two modules depend on each other.
# Seen:     it throws only the first time in a JVM. With Surefire's rerunFailingTestsCount, the second attempt of such
#           a test therefore passes, and so does the build. detectViolations().throwIfPresent() throws each time.
#
# Needs a JDK 17 or newer and Maven. Exits with 1 when the behaviour has changed.
set -euo pipefail
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"

cat >pom.xml <<'POM'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId>
  <artifactId>finding</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.springframework.modulith</groupId>
      <artifactId>spring-modulith-core</artifactId>
      <version>2.1.1</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-autoconfigure</artifactId>
      <version>4.1.3</version>
    </dependency>
  </dependencies>
</project>
POM

echo 'package app.left; public class Left { app.right.Right other; }' >Left.java
echo 'package app.right; public class Right { app.left.Left other; }' >Right.java
cat >App.java <<'JAVA'
package app;

import org.springframework.modulith.Modulithic;
import org.springframework.modulith.core.*;

@Modulithic
public class App {
    public static void main(String[] arguments) {
        Runnable verify = () -> ApplicationModules.of(App.class).verify();
        Runnable detect = () -> ApplicationModules.of(App.class).detectViolations().throwIfPresent();
        System.out.printf("verify %s, then %s; detectViolations %s, then %s%n",
                outcome(verify), outcome(verify), outcome(detect), outcome(detect));
    }

    static String outcome(Runnable check) {
        try {
            check.run();
            return "passes";
        } catch (Violations violations) {
            return "throws";
        }
    }
}
JAVA

mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory=lib >&2
javac -nowarn -proc:none -cp 'lib/*' -d classes ./*.java
seen=$(java -cp 'classes:lib/*' app.App 2>errors || cat errors >&2)
echo "$seen"
[ "$seen" = "verify throws, then passes; detectViolations throws, then throws" ]
