<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>com.winemall</groupId>
    <artifactId>winemall</artifactId>
    <version>2.2.0-SNAPSHOT</version>
  </parent>

  <artifactId>frontend</artifactId>
  <name>frontend</name>
  <description>The storefront and the operators' console: TypeScript and Preact, bundled by esbuild</description>

  <properties>
    <web>${project.build.directory}/web</web>
    <!-- On platforms without an esbuild artifact: -Desbuild=/path/to/esbuild -->
    <esbuild>${web}/esbuild</esbuild>
    <bundle>${project.build.outputDirectory}/frontend</bundle>
    <preact>--alias:preact=${project.basedir}/vendor/preact</preact>
  </properties>

  <dependencies>
    <!-- MessageCompiler runs with these two. -->
    <dependency>
      <groupId>com.ibm.icu</groupId>
      <artifactId>icu4j</artifactId>
      <version>${icu4j.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- Their code is bundled, and their jars are not shipped. versions.test.ts compares them with package.json. -->
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>luxon</artifactId>
      <version>${luxon.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>marked</artifactId>
      <version>${marked.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
      <version>${uplot.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>unpack-web-dependencies</id>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <phase>generate-resources</phase>
            <configuration>
              <includeGroupIds>org.webjars.npm,org.mvnpm.at.esbuild</includeGroupIds>
              <includes>META-INF/resources/**</includes>
              <outputDirectory>${web}</outputDirectory>
              <fileMappers>
                <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  <pattern>META-INF/resources/_static/.*/bin/esbuild</pattern>
                  <replacement>esbuild</replacement>
                </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  <pattern>META-INF/resources/webjars/([^/]+)/[^/]+/</pattern>
                  <replacement>node_modules/$1/</replacement>
                </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
              </fileMappers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>${maven-antrun-plugin.version}</version>
        <executions>
          <execution>
            <id>messages</id>
            <goals>
              <goal>run</goal>
            </goals>
            <phase>generate-resources</phase>
            <configuration>
              <target>
                <exec executable="${java.home}/bin/java" failonerror="true">
                  <arg line="-XX:TieredStopAtLevel=1 -classpath"/>
                  <arg pathref="maven.compile.classpath"/>
                  <arg file="src/main/build/MessageCompiler.java"/>
                  <arg file="src/main/web/messages"/>
                  <arg file="${project.build.directory}/messages"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>bundle-frontend</id>
            <goals>
              <goal>run</goal>
            </goals>
            <phase>process-resources</phase>
            <configuration>
              <target>
                <delete dir="${bundle}"/>
                <chmod file="${web}/esbuild" perm="u+x"/>
                <!-- One at a time: what they share would be cut into many small files. -->
                <macrodef name="bundle">
                  <attribute name="entry"/>
                  <attribute default="css" name="laterStyles"/>
                  <sequential>
                    <exec dir="src/main/web" executable="${esbuild}" failonerror="true">
                      <arg value="@{entry}=@{entry}/index.tsx"/>
                      <arg line="--bundle --splitting --format=esm --target=es2022 --minify --sourcemap"/>
                      <arg value="--main-fields=module,main"/>
                      <arg value="${preact}"/>
                      <arg value="--charset=utf8"/>
                      <arg value="--banner:js=/*! See licenses.txt */"/>
                      <arg value="--loader:.md=text"/>
                      <arg value="--loader:.later.css=@{laterStyles}"/>
                      <arg line="--entry-names=[name]-[hash] --chunk-names=[name]-[hash]"/>
                      <arg value="--outdir=${bundle}/assets"/>
                      <arg value="--metafile=${bundle}/@{entry}.json"/>
                      <arg value="--log-level=warning"/>
                    </exec>
                  </sequential>
                </macrodef>
                <bundle entry="storefront" laterStyles="text"/>
                <bundle entry="console"/>
                <bundle entry="payment"/>
                <exec dir="src/main/web" executable="${esbuild}" failonerror="true">
                  <arg line="waitlist=waitlist/index.ts --entry-names=[name]-[hash]"/>
                  <arg line="--bundle --format=esm --target=es2022 --minify --charset=utf8 --log-level=warning"/>
                  <arg value="${preact}"/>
                  <arg value="--banner:js=/*! See licenses.txt */"/>
                  <arg value="--outdir=${bundle}/assets"/>
                  <arg value="--metafile=${bundle}/waitlist.json"/>
                </exec>
                <!-- The local mall serves this page from the build directory, so it is never shipped. -->
                <exec dir="src/main/web" executable="${esbuild}" failonerror="true">
                  <arg line="faults=faults/index.tsx index=faults/index.html --loader:.html=copy"/>
                  <arg line="--bundle --format=esm --target=es2022 --minify --charset=utf8 --log-level=warning"/>
                  <arg value="${preact}"/>
                  <arg value="--outdir=${project.build.directory}/faults"/>
                </exec>
                <copy todir="${bundle}">
                  <fileset dir="src/main/web" includes="common/page.html,*/paths.json"/>
                </copy>
                <!-- The gateway serves this file, and each script names it. LicencesIT demands each bundled library in it. -->
                <concat destfile="${bundle}/assets/licenses.txt" encoding="UTF-8" fixlastline="true" outputencoding="UTF-8">
                  <fileset dir="${web}/node_modules" includes="*/LICENSE*"/>
                  <fileset dir="vendor" includes="*/LICENSE*"/>
                </concat>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>esbuild</id>
      <activation>
        <property>
          <name>!esbuild</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <!-- Selects the binary of this platform. -->
          <groupId>io.mvnpm</groupId>
          <artifactId>esbuild-java-native-deps</artifactId>
          <version>${esbuild-java-native-deps.version}</version>
          <scope>provided</scope>
          <exclusions>
            <exclusion>
              <groupId>org.mvnpm.at.deno</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- Maven resolves test dependencies even if it skips the tests: 210 MB that those who only
           run the shop do not need. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>com.microsoft.playwright</groupId>
          <artifactId>playwright</artifactId>
          <version>${playwright.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-test</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
