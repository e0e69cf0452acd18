#!/usr/bin/env bash
# swagger-core 2.2.55, with which springdoc describes Java types in OpenAPI.
#
# Expected: a schema has the fields that Jackson writes. Of a map with @JsonAnyGetter those are its
#           entries, so the map itself is no field.
# Seen:     the schema has a field for the map, which no JSON has, for classes and for records.
#
# Needs a JDK 21 or newer and Maven. Exits with 1 when the behaviour has changed.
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
      <groupId>io.swagger.core.v3</groupId>
      <artifactId>swagger-core-jakarta</artifactId>
      <version>2.2.55</version>
    </dependency>
  </dependencies>
</project>
POM

cat >Finding.java <<'JAVA'
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import io.swagger.v3.core.converter.ModelConverters;
import io.swagger.v3.core.util.Json;
import java.util.List;
import java.util.Map;

public class Finding {
    public static class AsClass {
        public String getName() {
            return "sale";
        }

        @JsonAnyGetter
        public Map<String, Long> getCounts() {
            return Map.of("paid", 1L);
        }
    }

    public record AsRecord(String name, @JsonAnyGetter Map<String, Long> counts) {}

    public static void main(String[] arguments) throws Exception {
        for (var value : List.of(new AsClass(), new AsRecord("sale", Map.of("paid", 1L)))) {
            var name = value.getClass().getSimpleName();
            var schema = ModelConverters.getInstance(true).read(value.getClass()).get(name);
            System.out.println(
                    name + " " + Json.mapper().writeValueAsString(value) + " " + schema.getProperties().keySet());
        }
    }
}
JAVA

mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory=lib
seen=$(java -cp 'lib/*' Finding.java 2>/dev/null)
echo "$seen"
[ "$seen" = 'AsClass {"name":"sale","paid":1} [name, counts]
AsRecord {"name":"sale","paid":1} [name, counts]' ]
