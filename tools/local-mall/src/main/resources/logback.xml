<configuration>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSS} %-5level %-30.-30logger{29} %msg %kvp%n%ex</pattern>
    </encoder>
  </appender>
  <!-- To restart a killed PostgreSQL, the mall closes this object, which then logs that it cannot stop the dead server.
       A start that fails is reported by an exception. -->
  <logger name="io.zonky.test.db.postgres.embedded.EmbeddedPostgres" level="OFF" />
  <root level="WARN">
    <appender-ref ref="CONSOLE" />
  </root>
</configuration>
