<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>com.winemall</groupId>
    <artifactId>winemall</artifactId>
    <version>1.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>whole-shop</artifactId>
  <name>whole-shop</name>
  <description>Tests all services together, as the local mall and as compose run them</description>

  <properties>
    <!-- This module has tests only. -->
    <maven.install.skip>true</maven.install.skip>
    <!-- For the mall's own processes: each is killed before a second compiler pays off. -->
    <mall.compiler.level>1</mall.compiler.level>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.winemall</groupId>
      <artifactId>local-mall</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- For the list of all settings, which needs no Spring. -->
      <groupId>com.winemall</groupId>
      <artifactId>settings</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry.proto</groupId>
      <artifactId>opentelemetry-proto</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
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

    <!-- Nothing of these is used here, but their jars are run: they have to be made before. -->
    <dependency>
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
      <artifactId>simulators</artifactId>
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
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The processes of a mall that is tested inherit these: they send their spans to the test, and soon, and log as in a container. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- Those with all services in one process come first, so that the mall changes once. -->
          <runOrder>alphabetical</runOrder>
          <environmentVariables>
            <OTEL_EXPORTER_OTLP_TRACES_ENDPOINT>http://127.0.0.1:4318/v1/traces</OTEL_EXPORTER_OTLP_TRACES_ENDPOINT>
            <LOGGING_STRUCTURED_FORMAT_CONSOLE>ecs</LOGGING_STRUCTURED_FORMAT_CONSOLE>
            <OTEL_BSP_SCHEDULE_DELAY>500</OTEL_BSP_SCHEDULE_DELAY>
            <!-- BehindProxyIT puts its proxies there; the other tests call the gateway itself. -->
            <WINEMALL_SHOP_URL>https://shop.localhost:8443</WINEMALL_SHOP_URL>
            <!-- Mails claimed by a killed sender are free again after seconds instead of a minute. -->
            <WINEMALL_MAIL_LEASE>15s</WINEMALL_MAIL_LEASE>
            <WINEMALL_MAIL_SENDTIMEOUT>5s</WINEMALL_MAIL_SENDTIMEOUT>
            <JDK_JAVA_OPTIONS>-XX:TieredStopAtLevel=${mall.compiler.level}</JDK_JAVA_OPTIONS>
          </environmentVariables>
        </configuration>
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

  <profiles>
    <profile>
      <!-- Not resolved by those who only run the shop. -->
      <id>browser-tests</id>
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
          <groupId>com.winemall</groupId>
          <artifactId>shop-tests</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <!-- For the client that GeneratedClientIT generates. -->
          <groupId>jakarta.annotation</groupId>
          <artifactId>jakarta.annotation-api</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <!-- Run as a program: its jar contains libraries that would replace ours. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>openapi-generator</id>
                <goals>
                  <goal>copy</goal>
                </goals>
                <phase>pre-integration-test</phase>
                <configuration>
                  <artifactItems>
                    <artifactItem>
                      <groupId>org.openapitools</groupId>
                      <artifactId>openapi-generator-cli</artifactId>
                      <version>${openapi-generator.version}</version>
                      <overWrite>true</overWrite>
                    </artifactItem>
                  </artifactItems>
                  <outputDirectory>${project.build.directory}</outputDirectory>
                  <stripVersion>true</stripVersion>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
