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
  <description>The storefront and the operators' console: TypeScript and Preact, bundled by Vite</description>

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
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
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
              <target xmlns:unless="ant:unless">
                <uptodate property="messagesAreCurrent" targetfile="target/messages.done">
                  <srcresources>
                    <fileset dir="." includes="pom.xml,src/main/build/*,src/main/web/messages/*/*"/>
                    <dirset dir="src/main/web/messages"/>
                  </srcresources>
                </uptodate>
                <sequential unless:set="messagesAreCurrent">
                  <exec executable="${java.home}/bin/java" failonerror="true">
                    <arg line="-XX:TieredStopAtLevel=1 -classpath"/>
                    <arg pathref="maven.compile.classpath"/>
                    <arg file="src/main/build/MessageCompiler.java"/>
                    <arg file="src/main/web/messages"/>
                    <arg file="target/messages"/>
                  </exec>
                  <touch file="target/messages.done"/>
                </sequential>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>bundle</id>
            <goals>
              <goal>run</goal>
            </goals>
            <phase>process-resources</phase>
            <configuration>
              <target xmlns:unless="ant:unless">
                <uptodate property="packagesAreCurrent" targetfile="node_modules/.package-lock.json">
                  <srcfiles dir="." includes="package*.json"/>
                </uptodate>
                <exec executable="npm" failonerror="true" unless:set="packagesAreCurrent">
                  <arg line="ci --ignore-scripts --no-audit --no-fund --prefer-offline"/>
                </exec>
                <uptodate property="bundleIsCurrent" targetfile="target/bundle.done">
                  <srcfiles dir="." includes="*.js,*.json,src/main/**,target/messages.done"/>
                  <!-- The pages import these, too. -->
                  <srcfiles dir=".." includes="docs/operations/runbook.md,libs/settings/src/main/resources/*.json"/>
                </uptodate>
                <sequential unless:set="bundleIsCurrent">
                  <delete file="target/bundle.done"/>
                  <exec executable="npm" failonerror="true">
                    <arg line="exec --no -- vite build --logLevel warn"/>
                  </exec>
                  <touch file="target/bundle.done"/>
                </sequential>
                <sync todir="${project.build.outputDirectory}/frontend">
                  <fileset dir="target/bundle"/>
                </sync>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
