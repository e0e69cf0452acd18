<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>com.winemall</groupId>
    <artifactId>winemall</artifactId>
    <version>2.2.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>k8s</artifactId>
  <name>k8s</name>
  <description>The checks of the Helm chart; there is nothing to run in it</description>

  <properties>
    <!-- This module has tests only. -->
    <maven.install.skip>true</maven.install.skip>
    <strimzi.version>1.2.0</strimzi.version>
  </properties>

  <dependencies>
    <dependency>
      <!-- Only for the order of the build: the checks read the compiled classes of all services. -->
      <groupId>com.winemall</groupId>
      <artifactId>all-in-one</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.winemall</groupId>
      <artifactId>contracts</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Only FreePorts is used, so the servers are left out. -->
      <groupId>com.winemall</groupId>
      <artifactId>embedded</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- For what Spring Boot and the starters say of their settings. -->
      <groupId>com.winemall</groupId>
      <artifactId>first-come</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.winemall</groupId>
      <artifactId>service-starter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Writes Strimzi's own definitions of its resources. It brings half of all libraries there are in one jar:
             it runs alone. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>strimzi</id>
            <goals>
              <goal>copy</goal>
            </goals>
            <phase>generate-test-resources</phase>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>io.strimzi</groupId>
                  <artifactId>api</artifactId>
                  <version>${strimzi.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>io.strimzi</groupId>
                  <artifactId>crd-generator</artifactId>
                  <version>${strimzi.version}</version>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/strimzi</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
