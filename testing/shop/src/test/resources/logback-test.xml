<configuration>
  <include resource="com/winemall/allinone/levels.xml"/>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %-20service %logger{20} - %msg %kvp%n%ex{12}</pattern>
    </encoder>
  </appender>
  <appender name="ERRORS" class="com.winemall.shop.LoggedErrors"/>
  <appender name="UNDECLARED" class="com.winemall.test.UndeclaredProblems"/>
  <logger name="com.winemall.starter.openapi.UndeclaredProblemLog" level="DEBUG">
    <appender-ref ref="UNDECLARED"/>
  </logger>
  <logger name="com.winemall" level="INFO"/>
  <root level="WARN">
    <appender-ref ref="CONSOLE"/>
    <appender-ref ref="ERRORS"/>
  </root>
</configuration>
