<configuration>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{20} - %msg %kvp%n%ex{12}</pattern>
    </encoder>
  </appender>
  <appender name="UNDECLARED" class="com.winemall.test.UndeclaredProblems" />
  <logger name="com.winemall.starter.openapi.UndeclaredProblemLog" level="DEBUG">
    <appender-ref ref="UNDECLARED" />
  </logger>
  <logger name="com.winemall" level="INFO" />
  <root level="WARN">
    <appender-ref ref="CONSOLE" />
  </root>
</configuration>
